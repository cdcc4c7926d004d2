import { useQuery } from '@tanstack/react-query';
import { metaQuery } from '../api/meta.js';
import { classNames } from '../components/class-names.js';
import { Button } from '../components/controls/button.js';
import { Icon } from '../components/icon.js';
import { Tooltip } from '../components/overlays/tooltip.js';
import { VisibleText } from '../components/text/visible-text.js';
import { visibleText } from '../format/untrusted-text.js';
import { useFreshness } from '../live/freshness.js';
import { togglePause } from '../live/pause.js';
import { useServerNow } from '../live/server-now.js';
import { useSetting } from '../settings/stored-setting.js';
import { timeZoneSetting, toggleTimeZone } from '../settings/time-zone.js';
import { layoutText } from './layout-text.js';
import { StoreSwitcher } from './store-switcher.js';
import { ThemeSwitch } from './theme-switch.js';
import styles from './top-bar.module.css';

interface TopBarProps {
  readonly onHelp: () => void;
  readonly onCommands: () => void;
}

export function TopBar({ onHelp, onCommands }: TopBarProps) {
  const meta = useQuery(metaQuery).data;
  return (
    <header className={styles.topBar}>
      {meta?.stores !== undefined && <StoreSwitcher stores={meta.stores} />}
      {meta?.environment !== undefined && (
        <span
          className={classNames(styles.environment, styles[meta.environment.tone])}
          title={visibleText(meta.environment.label)}
        >
          <VisibleText text={meta.environment.label} />
        </span>
      )}
      <LiveIndicator />
      <span className={styles.space} />
      <button
        type="button"
        className={styles.commands}
        onClick={onCommands}
        aria-label={`${layoutText.palette} ${layoutText.paletteKey}`}
      >
        <Icon name="search" size={14} />
        <span className={styles.commandsWord}>{layoutText.palette}</span> <kbd>{layoutText.paletteKey}</kbd>
      </button>
      {meta !== undefined && (
        <span className={styles.actor} title={visibleText(layoutText.role(meta.role, meta.actor))}>
          <VisibleText text={layoutText.role(meta.role, meta.actor)} />
        </span>
      )}
      <TimeZoneButton />
      <ThemeSwitch />
      <span className={styles.help}>
        <Tooltip text={layoutText.help}>
          <Button variant="quiet" square aria-label={layoutText.help} onClick={onHelp}>
            <Icon name="help" />
          </Button>
        </Tooltip>
      </span>
    </header>
  );
}

function LiveIndicator() {
  const freshness = useFreshness();
  const nowMs = useServerNow();
  const paused = freshness.kind === 'paused';
  const words =
    freshness.kind === 'waiting'
      ? layoutText.waiting
      : freshness.kind === 'live'
        ? layoutText.live(nowMs - freshness.sinceMs)
        : layoutText[freshness.kind](freshness.sinceMs);
  return (
    <span className={classNames(styles.live, styles[freshness.kind])}>
      <Button
        variant="quiet"
        size="small"
        square
        aria-label={paused ? layoutText.resume : layoutText.pause}
        title={`${paused ? layoutText.resume : layoutText.pause} (.)`}
        onClick={togglePause}
      >
        <Icon name={paused ? 'play' : 'pause'} size={14} />
      </Button>
      <span className={styles.dot} aria-hidden="true" />
      <span>{words}</span>
    </span>
  );
}

function TimeZoneButton() {
  const zone = useSetting(timeZoneSetting);
  return (
    <button type="button" className={styles.zone} title={layoutText.zoneNote} onClick={toggleTimeZone}>
      {layoutText.zones[zone]}
    </button>
  );
}
