import { Dialog } from '../components/overlays/dialog.js';
import { shortcutsEnabled } from '../keyboard/shortcuts.js';
import { useSetting } from '../settings/stored-setting.js';
import styles from './keyboard-help.module.css';
import { layoutText, shortcutGroups } from './layout-text.js';
import { PAGES } from './pages.js';

export function KeyboardHelp({ open, onClose }: { readonly open: boolean; readonly onClose: () => void }) {
  const enabled = useSetting(shortcutsEnabled);
  const goTo = { title: layoutText.goTo, keys: PAGES.map(({ key, title }) => [`g ${key}`, title] as const) };
  return (
    <Dialog open={open} title={layoutText.help} closeLabel={layoutText.close} onClose={onClose}>
      {[goTo, ...shortcutGroups].map((group) => (
        <section key={group.title} className={styles.group}>
          <h3 className={styles.title}>{group.title}</h3>
          <dl className={styles.keys}>
            {group.keys.map(([keys, meaning]) => (
              <div key={keys} className={styles.row}>
                <dt className={styles.key}>
                  {keys.split(' ').map((key) => (
                    <kbd key={key}>{key}</kbd>
                  ))}
                </dt>
                <dd>{meaning}</dd>
              </div>
            ))}
          </dl>
        </section>
      ))}
      <label className={styles.switch}>
        <input type="checkbox" checked={enabled} onChange={(event) => shortcutsEnabled.set(event.target.checked)} />
        <span>
          {layoutText.shortcutsOn}
          <span className={styles.note}>{layoutText.shortcutsOnNote}</span>
        </span>
      </label>
    </Dialog>
  );
}
