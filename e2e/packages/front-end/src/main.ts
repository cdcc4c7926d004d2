import { follow } from '@holdfast/client';

const output = document.querySelector('output')!;

for await (const { all, status } of follow<string>('/stream')) output.textContent = `${status}: ${all.join('')}`;
