// The patient's pages in her own browser: the first one at once, and the others as soon as their script and texts are here.
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { Button, Loading, Page } from "../parts/index.ts";
import { type LaterPages, PatientPages } from "../patient/pages.tsx";
import { say as sayCommon } from "../words/common.ts";
import { say } from "../words/wallet.ts";
import { loadLaterTexts } from "./texts.ts";

const allAs = (page: () => ComponentChildren) => ({ records: page, sharing: page, emergency: page, safety: page }) as LaterPages;

// A browser does not ask again for a script that it could not get, until the page is loaded anew.
const missing = allAs(() => (
  <Page title={say("not_loaded")} lead={say("no_module")}>
    <Button onPress={() => location.reload()}>{sayCommon("try_again")}</Button>
  </Page>
));

export function OpenWallet(input: { news: ComponentChildren; safety: ComponentChildren }) {
  const [later, setLater] = useState(allAs(() => <Loading />));
  useEffect(() => {
    Promise.all([import("../patient/later_pages.tsx"), loadLaterTexts()]).then(
      ([pages, hasTexts]) => setLater(hasTexts ? pages : missing),
      () => setLater(missing),
    );
  }, []);
  return <PatientPages later={later} {...input} />;
}
