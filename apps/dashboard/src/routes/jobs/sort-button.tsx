import { useLocation } from 'wouter';
import { Button } from '../../components/controls/button.js';
import { PopoverButton } from '../../components/overlays/popover-button.js';
import { jobsText } from './jobs-text.js';
import { formatJobsView, type JobsView, withFilter } from './jobs-view.js';

const { sort: text } = jobsText;

export function SortButton({ view }: { readonly view: JobsView }) {
  const [path, navigate] = useLocation();
  return (
    <PopoverButton label={text.button(text[view.sort ?? 'newest'])} title={text.title}>
      {(close) =>
        ([undefined, 'slowest'] as const).map((sort) => (
          <Button
            key={sort ?? 'newest'}
            variant="item"
            aria-current={sort === view.sort ? 'true' : undefined}
            onClick={() => {
              navigate(`${path}${formatJobsView(withFilter(view, { sort }))}`);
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
