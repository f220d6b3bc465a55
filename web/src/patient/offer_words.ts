// Words an offer to share more, in the same way on Home and on its own page.
import type { SharingOfferRow } from "../api_types.ts";
import { formatList } from "../format.ts";
import { hospitalName } from "../names.ts";
import { say as sayOffer } from "../words/offers.ts";
import { say as sayOthers } from "../words/other_hospitals.ts";
import { say } from "../words/patient.ts";
import { readerName } from "./operations.ts";

export function offerWords(offer: SharingOfferRow): { title: string; hint: string } {
  const doctor = readerName(offer);
  if (offer.kind === "older_terms") return { title: sayOffer("renew_title", { doctor }), hint: sayOffer("renew_why") };
  if (offer.kind === "other_hospitals") {
    const hospitals = formatList(offer.hospitals.map((one) => hospitalName(one)));
    return { title: sayOthers("title"), hint: sayOthers("paused", { doctor, hospitals }) };
  }
  const hospital = hospitalName(offer.hospital);
  if (offer.kind === "repeats")
    return { title: sayOthers("repeats_title", { doctor }), hint: sayOthers("repeats", { hospital, n: offer.records.length }) };
  const title = say(offer.grant ? "offer" : "offer_again", { doctor });
  if (offer.history.length > 0 && !offer.paused) return { title, hint: sayOffer("offer_history", { hospital, n: offer.history.length }) };
  return { title, hint: say(`offer_${offer.kind}`, { hospital, n: offer.records.length }) };
}
