// Draws a page's Mermaid code blocks, as GitHub does.
const mermaid = Reflect.get(globalThis, 'mermaid');
mermaid.initialize({ startOnLoad: false, theme: 'neutral' });
for (const code of globalThis.document.querySelectorAll('code.language-mermaid')) {
  const diagram = globalThis.document.createElement('div');
  diagram.className = 'mermaid';
  diagram.style.background = 'white';
  diagram.textContent = code.textContent;
  code.parentElement?.replaceWith(diagram);
}
mermaid.run();
