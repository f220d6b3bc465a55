# Read by ctest, not by CMake. These unit tests repeat their work thousands of times, which takes 13 to 67 s each without optimisation.
# They are therefore in the slice `units`, and not in the quick tier.
set_tests_properties(
  PagingWallet.shares_20000_records_in_one_grant
  chain_pages_of_a_long_chain.cost_what_those_of_a_short_one_cost
  checkpoint.is_whole_while_erasures_flush_the_store
  header_tree.is_bounded_and_drops_the_lightest_tips
  header_tree.the_branch_that_leads_always_has_room
  journal_mishaps.lose_no_acknowledged_record_in_silence_and_end_with_the_next_backup
  light_client.comes_back_in_steps_and_holds_the_headers_of_one
  med_mempool.a_block_is_no_larger_than_it_may_be
  med_mempool.a_flood_does_not_stand_before_another_hospitals_records
  own_documents.a_bundle_that_fits_stays_as_it_is_and_one_that_does_not_is_never_called_damaged
  restored.replicas_keep_agreement_and_go_on
  selfish.what_is_anchored_at_once_is_as_the_form_says
  sup_check.finds_each_changed_byte_and_lost_key
  PROPERTIES LABELS slice.units)
