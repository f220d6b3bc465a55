// Declares the steps of the walk-through in their order. The section numbers are those of the paper's summary (docs/paper/paper.md).
#pragma once

#include "examples/paper/narrator.h"
#include "examples/paper/world.h"

namespace caduceus::paper {

// set_up.cpp: sections 3.1 to 3.4, and 4.5.1 to 4.5.3
void overview(Narrator& out);
void set_up(Narrator& out, World& world);
void registration(Narrator& out, World& world);

// first_visit.cpp: section 4.5.4
void first_visit(Narrator& out, World& world);
void hash_chains(Narrator& out, World& world);

// records.cpp: sections 3.1 and 4.5.4
void publish_records(Narrator& out, World& world);
void encrypted_index(Narrator& out, World& world);

// taka.cpp: sections 3.5, 3.6 and 4.5.5
void taka_for_one_record(Narrator& out, World& world);
void taka_for_several_records(Narrator& out, World& world);
// Makes a doctor's request for all records of a grant.
GrantRequester request_records(World& world, const Doctor& doctor, const Grant& grant);
// Lets hospital A check a request against its own file and against SUP.
Checked<AcceptedRequest> check_at_hospital(World& world, const GrantRequest& request);

// emergency.cpp: sections 3.3, 3.6 and 4.5.5
void emergency(Narrator& out, World& world);
// Makes a tx_ur by which a doctor asks to unlock C's index.
EmergencyTransaction unlock_transaction(World& world, const Doctor& doctor);

// hotstuff.cpp: sections 3.1, 3.3 and 3.4
void hotstuff(Narrator& out, World& world);

// supervision.cpp: section 4.5.6
void revocation(Narrator& out, World& world);
void selfish_mining(Narrator& out, World& world);

}  // namespace caduceus::paper
