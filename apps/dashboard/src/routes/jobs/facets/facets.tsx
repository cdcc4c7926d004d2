import { PopoverButton } from '../../../components/overlays/popover-button.js';
import { VisibleText } from '../../../components/text/visible-text.js';
import { jobsText } from '../jobs-text.js';
import { FacetList } from './facet-list.js';
import styles from './facets.module.css';
import type { FacetModel } from './use-facets.js';

/** The facets as a column of lists, and as a row of menus. The style sheet shows the one for which there is space. */
export function Facets({ facets }: { readonly facets: readonly FacetModel[] }) {
  return (
    <>
      <div className={styles.column}>
        {facets.map((model) => (
          <nav key={model.facet} aria-label={jobsText.facets[model.facet].list}>
            <h2>{jobsText.facets[model.facet].title}</h2>
            <FacetList model={model} />
          </nav>
        ))}
      </div>
      <div className={styles.menus}>
        {facets.map((model) => (
          <FacetMenu key={model.facet} model={model} />
        ))}
      </div>
    </>
  );
}

function FacetMenu({ model }: { readonly model: FacetModel }) {
  const text = jobsText.facets[model.facet];
  const chosen = model.combined ?? model.choices.find(({ value }) => value === model.chosen);
  return (
    <div className={styles.menu} data-chosen={chosen !== undefined}>
      <PopoverButton
        variant="plain"
        align="start"
        title={text.list}
        label={<span className={styles.label}>{chosen ? <VisibleText text={chosen.label} /> : text.any}</span>}
      >
        {(close) => <FacetList model={model} isComplete onChosen={close} />}
      </PopoverButton>
    </div>
  );
}
