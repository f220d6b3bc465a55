// Says where this page is shown. The staff portal lets only /chart into an EHR's frame, and a page in a frame only reads.

// A page that the EHR has opened is about one patient, and has no patient list.
export const isLaunched = globalThis.location?.pathname === "/chart";

export const isFramed = isLaunched && self !== top;

// A frame cannot show any other page of the portal, so links to those open a window.
export const outOfFrame = isFramed ? "_blank" : undefined;
