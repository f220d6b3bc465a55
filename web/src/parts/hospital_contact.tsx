// A hospital's address and telephone, as far as it has published them.
import { hospitalAddress, hospitalTelephone } from "../names.ts";

export function HospitalContact({ hospital }: { hospital: string }) {
  const [address, telephone] = [hospitalAddress(hospital), hospitalTelephone(hospital)];
  if (!address && !telephone) return null;
  return (
    <p class="quiet">
      <bdi>{address}</bdi>
      {address && telephone && " · "}
      <Telephone number={telephone} />
    </p>
  );
}

export function Telephone({ number }: { number?: string }) {
  return number ? <a href={`tel:${number.replace(/[^\d+]/g, "")}`}>{number.replaceAll(" ", "\u00a0")}</a> : null;
}
