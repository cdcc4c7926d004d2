import { useData } from 'vitepress';
import { defineComponent, h, onMounted, ref, watch } from 'vue';

let drawings = 0;

/** Draws in the browser, because Mermaid measures text. Only pages with a diagram load the library. */
export const MermaidDiagram = defineComponent(
  (props: { source: string }) => {
    const { isDark } = useData();
    const svg = ref('');
    async function draw(): Promise<void> {
      const { default: mermaid } = await import('mermaid');
      mermaid.initialize({ startOnLoad: false, theme: isDark.value ? 'dark' : 'neutral' });
      svg.value = (await mermaid.render(`diagram-${drawings++}`, props.source)).svg;
    }
    onMounted(draw);
    watch(isDark, draw);
    return () => h('figure', { innerHTML: svg.value });
  },
  { props: ['source'] },
);
