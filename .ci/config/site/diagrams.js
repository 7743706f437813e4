// Draws a page's Mermaid code blocks, as GitHub does.
const mermaid = Reflect.get(globalThis, 'mermaid');
// A wide diagram scrolls, because shrinking it would make its labels illegible.
const fullSize = { useMaxWidth: false };
mermaid.initialize({ startOnLoad: false, theme: 'neutral', flowchart: fullSize, sequence: fullSize });
for (const code of globalThis.document.querySelectorAll('code.language-mermaid')) {
  const diagram = globalThis.document.createElement('div');
  diagram.className = 'mermaid';
  diagram.style.background = 'white';
  diagram.style.overflow = 'auto';
  diagram.style.maxHeight = '85vh';
  diagram.textContent = code.textContent;
  code.parentElement?.replaceWith(diagram);
}
mermaid.run();
