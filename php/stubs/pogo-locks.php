<?php

/**
 * Locks and small values, shared by all nodes. They are for coordination: every change is committed and synced to
 * disk, and nothing is evicted. A lock and a value with the same name have nothing to do with each other.
 *
 * Names, keys, owners and values are UTF-8, and may contain NUL. Only a value may be empty. `$seconds` is a time to
 * live of at most ten years, and 0 means for ever. It is rounded to milliseconds, but never to 0.
 *
 * Each function returns JSON with `"ok"`, `"code"` and, unless the code is *done* (1), `"message"`.
 *
 * | Code | Meaning | When |
 * |---|---|---|
 * | 0 | full | the locks, or the values, would exceed 2,000,000 keys or 256 MiB; or 10,000 calls wait on this node |
 * | 1 | done | a change is committed and synced to disk |
 * | 2 | unavailable | no node is reachable; nothing was sent |
 * | 3 | too large | a name or key has over 1,024 bytes, an owner over 256, or a value over 1 MiB |
 * | 4 | shutting down | the node stops |
 * | 5 | failed | empty or not UTF-8; the disk is too full; or the outcome is unknown |
 * | 7 | condition not met | an ordinary answer, which each function describes |
 *
 * After an unknown outcome a change may still happen, but never after a later change through the same node. The node
 * does not repeat it, so call a release again. A repeated release, add or delete gets *condition not met* (7) if the
 * first has worked, and a repeated increment may count twice.
 *
 * The answers *done* (1) and *condition not met* (7) have further keys. `expires_in` is the time that the lock or value
 * has left, in seconds, or null if it never expires or does not exist. `clock` is the cluster's clock in milliseconds,
 * for comparing answers.
 */

declare(strict_types=1);

/**
 * Takes a lock. After any code but *done* (1) the caller does not have it: if the outcome is unknown, the node gives it
 * back.
 *
 * `fence` is greater for each new holder. Pass it to what the lock protects, so that this can refuse a holder whose
 * time has run out.
 *
 * | Option | Meaning |
 * |---|---|
 * | `wait` | how many seconds to wait while the lock is held, at most a day; the default is 0 |
 * | `tied` | true: the lock is also freed when the handler of the caller's attempt has ended |
 *
 * A waiting call is woken when the lock is freed. A page's or a job's time-out ends the wait. On the command
 * line, asynchronous signal handlers run meanwhile, and end it if they throw or exit.
 *
 * A tied lock is freed however the handler ends, before its job can run again, and also when its node has gone. An ack
 * does not free it. After `pogo_queue_reserve`, the handler ends with the request, or when the script asks for a job
 * while it holds no unsettled one. Outside an attempt nothing is tied, and the answer has `"tied":false`.
 *
 * Calls with `wait` get the lock in the order in which they came, but a call without it may overtake them.
 *
 * For a tied lock, a node counts as gone after about 7 seconds. A worker that you started yourself, such as
 * `queue:work`, may then still run the job. A remote job keeps its tied locks if a node dies. If its worker is killed,
 * they are freed when its lease ends.
 *
 * After a restore or a recovery, `fence` jumps ahead so that no number repeats. That needs a correct clock on the
 * machine where you restore.
 *
 * @param string $owner   who may release and refresh it, such as a random token
 * @param array{wait?: int|float|null, tied?: bool|null} $options
 *
 * @return string JSON: `{"ok":true,"code":1,"expires_in":10,"clock":1763849472123,"fence":57,"tied":false}`. *Condition
 *     not met* (7): the lock is held, even if by the same owner; `fence` and `expires_in` are the holder's.
 *
 * @throws ValueError for seconds out of bounds, an unknown option, or a wrong value of one
 */
function pogo_lock_acquire(string $name, string $owner, float $seconds = 0.0, array $options = []): string
{
}

/**
 * Frees a lock of that owner.
 *
 * @return string JSON: `{"ok":true,"code":1,"expires_in":null,"clock":1763849472123,"fence":57}`. *Condition not met*
 *     (7): the lock has another owner, or it is free and `fence` is 0.
 */
function pogo_lock_release(string $name, string $owner): string
{
}

/**
 * Frees a lock, whoever holds it. Its holder is not told.
 *
 * @return string JSON as from `pogo_lock_release`. *Condition not met* (7): the lock is free.
 */
function pogo_lock_force_release(string $name): string
{
}

/**
 * Gives a lock of that owner a new time to live, from now on.
 *
 * @return string JSON as from `pogo_lock_release`
 *
 * @throws ValueError for seconds out of bounds
 */
function pogo_lock_refresh(string $name, string $owner, float $seconds): string
{
}

/**
 * Says who holds a lock. `origin` is the page, job or command that took it, in the form of a job's origin.
 *
 * @return string JSON: `{"ok":true,"code":1,"lock":{"name":"report","owner":"...","fence":57,"since":"...",
 *     "expires_in":3.2,"node":"...","tied":false,"origin":{...}},"clock":1763849472123}`. *Condition not met* (7): the
 *     lock is free.
 */
function pogo_lock_get(string $name): string
{
}

/**
 * Looks at a lock before a push with the option `lock`. It may miss a holder, but names none that has released it.
 *
 * @param string $marks `marked` says whether the lock is held whose name is this and the owner
 *
 * @return string JSON: `{"ok":true,"code":1,"owner":"...","marked":false,"restored_at":0,"with_push":true}`. The owner
 *     of a free lock is `""`. `restored_at` is the last restore, in milliseconds. `with_push` is false during an
 *     upgrade from 0.7, while pushes cannot take locks.
 */
function pogo_lock_look(string $name, string $marks = ''): string
{
}

/**
 * Reads a value. It sees every change that any node has answered before.
 *
 * @return string JSON: `{"ok":true,"code":1,"expires_in":null,"clock":1763849472123,"value":"..."}`. *Condition not
 *     met* (7): the key has no value.
 */
function pogo_kv_get(string $key): string
{
}

/**
 * Gives a key a value and a new time to live.
 *
 * @return string JSON: `{"ok":true,"code":1,"expires_in":60,"clock":1763849472123}`
 *
 * @throws ValueError for seconds out of bounds
 */
function pogo_kv_set(string $key, string $value, float $seconds = 0.0): string
{
}

/**
 * Gives a key a value only if it has none.
 *
 * @return string JSON as from `pogo_kv_set`. *Condition not met* (7): the key has a value.
 *
 * @throws ValueError for seconds out of bounds
 */
function pogo_kv_add(string $key, string $value, float $seconds = 0.0): string
{
}

/**
 * Adds to a counter, which is a value that is a decimal integer of 64 bits. Any other value, or an overflow, gives
 * *failed* (5).
 *
 * The call may report the limit for a moment after another node has lowered the counter.
 *
 * @param int      $by      may be negative
 * @param float    $seconds applies only if the key has no value, which counts as 0
 * @param int|null $limit   the greatest count that is allowed
 *
 * @return string JSON: `{"ok":true,"code":1,"expires_in":59.2,"clock":1763849472123,"count":3}`. *Condition not met*
 *     (7): the sum would exceed the limit, and `count` is unchanged.
 *
 * @throws ValueError for seconds out of bounds
 */
function pogo_kv_increment(string $key, int $by = 1, float $seconds = 0.0, ?int $limit = null): string
{
}

/**
 * Deletes a value.
 *
 * @param string|null $expected the value that the key must have; null for any
 *
 * @return string JSON as from `pogo_kv_set`. *Condition not met* (7): the key has no value, or not the expected one.
 */
function pogo_kv_delete(string $key, ?string $expected = null): string
{
}

/**
 * Gives a value a new time to live, from now on.
 *
 * @param string|null $expected the value that the key must have; null for any
 *
 * @return string JSON as from `pogo_kv_delete`
 *
 * @throws ValueError for seconds out of bounds
 */
function pogo_kv_extend(string $key, float $seconds, ?string $expected = null): string
{
}

/**
 * Deletes the values whose keys begin with a prefix. It frees no lock. Many values take several commits, so after a
 * failure some may be gone.
 *
 * @return string JSON: `{"ok":true,"code":1,"count":12}`
 */
function pogo_kv_clear(string $prefix = ''): string
{
}

/**
 * Reads up to 1,000 values. The answer ends before the value that would exceed 2 MiB: ask again for the rest.
 *
 * @param array<string> $keys
 *
 * @return string JSON: `{"ok":true,"code":1,"values":["...",null]}`
 *
 * @throws ValueError for a key that is no string
 */
function pogo_kv_get_many(array $keys): string
{
}

/**
 * Sets up to 1,000 values with 2 MiB in one commit. Only after *full* (0) may some be set and others not.
 *
 * @param array<string> $keys
 * @param array<string> $values one for each key
 *
 * @return string JSON: `{"ok":true,"code":1}`
 *
 * @throws ValueError for seconds out of bounds, or a key or value that is no string
 */
function pogo_kv_set_many(array $keys, array $values, float $seconds = 0.0): string
{
}
