import type { MarkdownRenderer } from 'vitepress';

/** Replaces each Mermaid code block with the theme's component. */
export function diagrams({ renderer: { rules }, utils }: MarkdownRenderer): void {
  const renderCode = rules.fence!;
  rules.fence = (tokens, index, ...rest) => {
    const { info, content } = tokens[index]!;
    return info === 'mermaid'
      ? `<MermaidDiagram source="${utils.escapeHtml(content)}" />`
      : renderCode(tokens, index, ...rest);
  };
}
