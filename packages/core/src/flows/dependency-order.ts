/** For each job, the indexes of the jobs that it waits for. */
export type Dependencies = readonly (readonly number[])[];

/** `cycle` starts and ends with the same job, and each of its jobs waits for the next. */
type Sorted =
  { readonly order: number[]; readonly cycle?: never } | { readonly cycle: number[]; readonly order?: never };

/** Orders the jobs so that each follows its dependencies. Iterative, because a chain can be 10,000 jobs long. */
export function sortByDependencies(dependencies: Dependencies): Sorted {
  const order: number[] = [];
  const marks = new Array<'onPath' | 'sorted' | undefined>(dependencies.length);
  const edgesFollowed = new Uint32Array(dependencies.length);
  for (const start of dependencies.keys()) {
    const path = marks[start] === undefined ? [start] : [];
    while (path.length > 0) {
      const job = path.at(-1)!;
      marks[job] = 'onPath';
      const next = dependencies[job]![edgesFollowed[job]!++];
      if (next === undefined) {
        marks[job] = 'sorted';
        order.push(path.pop()!);
      } else if (marks[next] === 'onPath') return { cycle: [...path.slice(path.indexOf(next)), next] };
      else if (marks[next] === undefined) path.push(next);
    }
  }
  return { order };
}
