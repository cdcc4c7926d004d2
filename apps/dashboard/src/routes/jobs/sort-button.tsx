import { useLocation } from 'wouter';
import { Button } from '../../components/controls/button.js';
import { PopoverButton } from '../../components/overlays/popover-button.js';
import { jobsText } from './jobs-text.js';
import { formatJobsView, JOB_SORTS, type JobsView, withSort } from './jobs-view.js';

const { sort: text } = jobsText;

export function SortButton({ view }: { readonly view: JobsView }) {
  const [path, navigate] = useLocation();
  return (
    <PopoverButton label={text.button(text[view.sort ?? 'newest'])} title={text.title}>
      {(close) =>
        [undefined, ...JOB_SORTS].map((sort) => (
          <Button
            key={sort ?? 'newest'}
            variant="item"
            aria-current={sort === view.sort ? 'true' : undefined}
            onClick={() => {
              navigate(`${path}${formatJobsView(withSort(view, sort))}`);
              close();
            }}
          >
            {text.item(text[sort ?? 'newest'])}
          </Button>
        ))
      }
    </PopoverButton>
  );
}
