/**
 * One budget for all state that clients and stores can make a node keep in its heap.
 *
 * <pre>
 *   0                          80 %          limit
 *   ├───────────────────────────┼──────────────┤ reserve of groups │ of producers │ …
 *     all is admitted             a warning      only what keeps other clients going
 * </pre>
 *
 * <p>The owner of some state asks the {@link io.ottla.storage.budget.StateBudget} before it keeps more for a client,
 * and refuses the request if the answer is no. It reports what it keeps to its {@link
 * io.ottla.storage.budget.Account}, as an estimate that is never far below the truth. State that is stored already, or
 * that another node has admitted, is counted without a question. So a folder that is over the budget opens whole.
 *
 * <p>The owner also names the {@link io.ottla.storage.budget.Sender} that it works for, and keeps a {@link
 * io.ottla.storage.budget.Stake} for each thing that clients have added to. So the budget knows its largest holders. It
 * names them, and keeps the end of each reserve for the other clients.
 */
package io.ottla.storage.budget;
