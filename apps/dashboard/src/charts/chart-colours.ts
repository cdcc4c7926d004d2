/**
 * Theme values for drawing on a canvas. Read from computed styles, because a CSS variable may hold a colour per theme.
 */
export interface ChartColours {
  readonly accent: string;
  readonly caution: string;
  readonly danger: string;
  readonly muted: string;
  readonly text: string;
  readonly label: string;
  readonly surface: string;
  readonly grid: string;
  readonly font: string;
}

export function chartColours(element: HTMLElement): ChartColours {
  const probe = document.createElement('span');
  element.append(probe);
  const colour = (token: string) => {
    probe.style.color = `var(${token})`;
    return getComputedStyle(probe).color;
  };
  const colours = {
    accent: colour('--hf-accent'),
    caution: colour('--hf-caution'),
    danger: colour('--hf-danger'),
    muted: colour('--hf-control-line'),
    text: colour('--hf-text'),
    label: colour('--hf-muted'),
    surface: colour('--hf-surface'),
    grid: colour('--hf-hairline'),
    font: `11px ${getComputedStyle(element).fontFamily}`,
  };
  probe.remove();
  return colours;
}
