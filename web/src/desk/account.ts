// Who works at the console, and what their role allows. The server enforces the role; pages only leave out what it would refuse.
import { useEffect, useState } from "preact/hooks";
import { type Me, me } from "../api.ts";
import type { HospitalOperations } from "../api_types.ts";
import { useConnection } from "../live.ts";

let known: Me | undefined;
let asking: Promise<Me> | undefined;

// Returns nothing until the server has answered.
export function useAccount(): Me | undefined {
  const [account, setAccount] = useState(known);
  const connection = useConnection();
  useEffect(() => {
    asking ??= me();
    asking.then(
      (answer) => {
        known = answer;
        setAccount(answer);
      },
      () => {
        asking = undefined;
      },
    );
  }, [connection]);
  return account;
}

export type OperationName = keyof HospitalOperations;

export function useMay(operation: OperationName): boolean {
  return !!useAccount()?.operations?.includes(operation);
}
