// One app can hold the records of several people. A module that keeps anything about the open person outside a component
// registers here, and forgets it before another person is shown.
const listeners = new Set<() => void>();

export function onPersonChange(forget: () => void): void {
  listeners.add(forget);
}

export function announcePersonChange(): void {
  for (const forget of listeners) forget();
}
