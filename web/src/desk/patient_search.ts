// Has the node find the patients whom a clerk's text may mean.
import { useReport } from "./operations.ts";
import { pageRows } from "./paging.tsx";

// Returns the first page of them. An empty text means nobody.
export function useMeant(name: string) {
  const { report, ...rest } = useReport("patients", name ? { name, most: pageRows } : undefined);
  return { ...rest, found: name ? report?.patients : [], hasMore: !!report?.next };
}
