import type { MetaResponse } from '@holdfast/contract';
import { PopoverButton } from '../components/overlays/popover-button.js';
import { VisibleText } from '../components/text/visible-text.js';
import { layoutText } from './layout-text.js';
import styles from './store-switcher.module.css';

/** Each store has its own base URL, so a switch reloads the page, and no data or selection carries over. */
export function StoreSwitcher({ stores }: { readonly stores: NonNullable<MetaResponse['stores']> }) {
  const label = layoutText.store(stores.find(({ current }) => current)?.name ?? '');
  return (
    <div className={styles.switcher}>
      <PopoverButton label={label} title={layoutText.stores}>
        {() => (
          <ul className={styles.stores}>
            {stores.map(({ name, current, href }) => (
              <li key={name}>
                <a href={href} aria-current={current || undefined}>
                  <VisibleText text={name} />
                  {href === undefined && <small>{layoutText.storeNotServed}</small>}
                </a>
              </li>
            ))}
          </ul>
        )}
      </PopoverButton>
    </div>
  );
}
