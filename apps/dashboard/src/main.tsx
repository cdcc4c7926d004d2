import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { App } from './app.js';
import { addressWithoutLogin } from './mount.js';
import '@fontsource-variable/inter/wght.css';
import './styles/tokens.css';
import './styles/base.css';

const root = document.getElementById('root');
if (root === null) throw new Error('index.html has no element with the id "root".');

// Every relative URL inherits a login in the address, so `fetch` rejects it and a copied link reveals the password.
// Only a new page load can remove it. By now the browser remembers the login, and keeps sending it.
const address = addressWithoutLogin();
if (address === undefined) {
  createRoot(root).render(
    <StrictMode>
      <App />
    </StrictMode>,
  );
} else {
  window.location.replace(address);
}
