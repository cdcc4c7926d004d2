import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { Assistant } from './assistant.js';

createRoot(document.getElementById('chat')!).render(
  <StrictMode>
    <Assistant />
  </StrictMode>,
);
