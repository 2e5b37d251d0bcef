<?php

declare(strict_types=1);

namespace Pogod;

use Pogod\Http\Api;
use Pogod\Node\Gateway;
use Pogod\Node\Handles;
use Pogod\Pushes\NodeSender;
use Pogod\Pushes\Push;
use Pogod\Scopes\BlockScope;
use Pogod\Scopes\Scopes;
use RuntimeException;
use SensitiveParameter;
use ValueError;

/**
 * All that a script can ask of pogod without being a worker, from any PHP.
 *
 * Each method stands for a native function, and answers and throws as that does (see stubs/). With pogo.so and no
 * URL, it calls the function, as it always does in PHP that a node runs. There the constructor throws if the URL names
 * another cluster. Elsewhere it uses HTTP: *unavailable* (2) says that nothing was done, and *failed* (5) that the
 * outcome may be unknown. A call that has done nothing goes on to the next address. A question, a push, a signal and a
 * change of a lock or a value are also repeated after an unknown outcome, and take effect once. The table has what is
 * returned if no try succeeds.
 *
 * | Over HTTP | Code | The message ends |
 * |---|---|---|
 * | no connection, a bad certificate or setting, or the request was not sent whole | 2 | `nothing was done` |
 * | the token is refused, the node is too busy to read, or a proxy answers 3xx or 4xx | 2 | `nothing was done` |
 * | a proxy finds the request too large | 3 | `nothing was done` |
 * | the answer is late, cut off or not a node's, such as a proxy's 502, 503 or 504 | 5 | `the outcome is unknown` |
 *
 * publish() returns *hub unavailable* (6) in these cases, or *data too large* (4) for an event that is too large. The
 * client follows no redirect, and ignores `HTTP_PROXY`.
 */
final class Client
{
    /** A transaction may be waiting, and a request should have time left when its node is silent. */
    private const LONGEST_OUTBOX_CALL = 10.0;

    private readonly Gateway $node;

    /**
     * The arguments count only for calls over HTTP. For one that is null or empty, its variable is read.
     *
     * Of several addresses, each gets 2 seconds to connect. One that has failed is tried last. If the failure took half
     * a second or more, other scripts do the same for five minutes: they see a directory `pogod-away-*` among the
     * temporary files.
     *
     * A page checks a kept connection first, and opens a new one after half a second of silence. A first read that
     * takes that long is sent twice. No connection is kept after a fatal error, or if `open_basedir` hides the file in
     * POGOD_ADMIN_CA. A process holds one descriptor for each URL.
     *
     * Connecting with `https://` is much slower if PHP must parse a whole file of certificates, as with
     * `openssl.cafile`. To avoid that, set POGOD_ADMIN_CA to a file with only the one that you need.
     *
     * With POGOD_SIMPLE_HTTP=1, each page opens its own connection, large payloads travel within the JSON, and a remote
     * worker accepts each job just before it begins. Set it also if a firewall blocks attached payloads.
     *
     * @param string|null $url       POGOD_URL: the address of the node's `[admin] listen` or of a proxy, or several
     *                               with commas between them. Without it, the node's socket is used.
     * @param string|null $token     POGOD_TOKEN: the token for that address, with the role `app`
     * @param string|null $tokenFile POGOD_TOKEN_FILE: a file that has the token, and is read at each call
     * @param string|null $authority POGOD_ADMIN_CA: a PEM file of the certificates to trust, in place of the system's
     * @param string|null $directory where the search for .pogod begins, in place of the working directory
     * @param float       $timeout   seconds for a call at each address; clear() and purgeFailed() wait at least 130,
     *                               kvClear() 120 more, and lockAcquire() its `wait` more
     */
    public function __construct(
        ?string $url = null,
        #[SensitiveParameter] ?string $token = null,
        ?string $tokenFile = null,
        ?string $authority = null,
        ?string $directory = null,
        private readonly float $timeout = 30.0,
    ) {
        if (!($timeout > 0 && $timeout <= 86400)) {
            throw new ValueError('the timeout must be above 0 seconds, and at most a day');
        }

        // A script may have required this file without an autoloader.
        // @mago-expect analysis:unused-statement the right side is there for its effect
        class_exists(Gateway::class) || require_once __DIR__ . '/autoload.php';

        $api = static fn (): Api => Api::ofSettings($url, $token, $tokenFile, $authority, $directory, $timeout);
        $this->node = new Gateway($api, $directory, $url);
    }

    /** Why the last call over HTTP failed, or null. status(), delete() and publish() have no message of their own. */
    public function lastError(): ?string
    {
        return $this->node->lastError();
    }

    /**
     * Stands for `pogo_queue_push_with`.
     *
     * @param array<string, mixed> $options
     */
    public function push(string $queue, string $payload, array $options = []): string
    {
        $held = Scopes::holder()?->hold(new NodeSender($this->node), new Push($queue, $payload, $options));

        return ($held ?? $this->node->push($queue, $payload, $options))->json();
    }

    /**
     * Calls `$work`, and returns its result. Meanwhile push() only holds its jobs, and answers with "" for an id. They
     * are pushed at the end, also if `$work` throws, in one commit for each 1,000 jobs or 4 MiB.
     *
     * That covers every Client in this fiber, and the jobs of Laravel and Symfony, but not the native functions.
     *
     * together() does not collect the jobs of a step within `$work`. `PushesFailed` lists up to 1,000 `failures`.
     *
     * @template T
     *
     * @param callable(): T $work
     *
     * @return T
     *
     * @throws PushesFailed if some pushes were not accepted
     */
    public function together(callable $work): mixed
    {
        return BlockScope::run($work);
    }

    /**
     * Stands for `pogo_queue_push_each`. Over HTTP, a payload that is not UTF-8 is a wrong entry.
     *
     * @param list<array{queue: string, payload: string, options?: array<string, mixed>}> $pushes
     */
    public function pushEach(array $pushes): string
    {
        Scopes::flush();

        return (Scopes::step()?->holdEach($pushes) ?? $this->node->pushEach($pushes))->json();
    }

    /**
     * Stands for `pogo_outbox`. With pogo.so, it waits for the client's `$timeout`, but at most 10 seconds.
     *
     * @param array<string, mixed> $arguments
     */
    public function outbox(string $call, array $arguments): string
    {
        return $this->node->outbox($call, $arguments, min($this->timeout, self::LONGEST_OUTBOX_CALL))->json();
    }

    /**
     * Stands for `pogo_queue_push_many`.
     *
     * @param string[]             $payloads
     * @param array<string, mixed> $options
     */
    public function pushMany(string $queue, array $payloads, array $options = []): string
    {
        Scopes::flush();
        $held = Scopes::step()?->holdMany($queue, $payloads, $options);

        return ($held ?? $this->node->pushMany($queue, $payloads, $options))->json();
    }

    /**
     * Tells what has become of the job with a handle's tag. It has no native function. A text that cannot be a handle
     * is `unknown`.
     *
     * @param float $wait seconds to wait for the job's end, up to an hour
     *
     * @throws RuntimeException if no node can tell
     */
    public function job(Handle|string $handle, float $wait = 0.0): JobStatus
    {
        Scopes::flush();

        return (new Handles($this->node, RuntimeException::class))->status((string) $handle, $wait);
    }

    /** Stands for `pogo_queue_status`. */
    public function status(?string $queue = null): string
    {
        return $this->node->status($queue)->json();
    }

    /** Stands for `pogo_queue_list`. */
    public function list(string $queue, string $state, int $limit = 100, string $cursor = ''): string
    {
        return $this->node->list($queue, $state, $limit, $cursor)->json();
    }

    /** Stands for `pogo_queue_failed`. */
    public function failed(string $queue, int $limit = 100): string
    {
        return $this->node->failed($queue, $limit)->json();
    }

    /** Stands for `pogo_queue_retry_failed`. */
    public function retryFailed(string $queue, string $failedId): string
    {
        return $this->node->retryFailed($queue, $failedId)->json();
    }

    /** Stands for `pogo_queue_restart_failed`. */
    public function restartFailed(string $queue, string $failedId): string
    {
        return $this->node->restartFailed($queue, $failedId)->json();
    }

    /** Stands for `pogo_queue_signal`. */
    public function signal(string $queue, string $jobId, string $name, string $value = 'true'): string
    {
        return $this->node->signal($queue, $jobId, $name, $value)->json();
    }

    /** Stands for `pogo_queue_signal_key`. */
    public function signalKey(string $queue, string $uniqueKey, string $name, string $value = 'true'): string
    {
        Scopes::flush();

        return $this->node->signalKey($queue, $uniqueKey, $name, $value)->json();
    }

    /** Stands for `pogo_queue_forget_failed`. */
    public function forgetFailed(string $queue, string $failedId): string
    {
        return $this->node->forgetFailed($queue, $failedId)->json();
    }

    /**
     * Stands for `pogo_queue_purge_failed`.
     *
     * Over HTTP it waits for 130 seconds, or for `$timeout` if that is longer, because a node at work is as silent as a
     * frozen one. Then the outcome is unknown, and the node goes on. `status()` shows how many jobs are left.
     */
    public function purgeFailed(string $queue): string
    {
        return $this->node->purgeFailed($queue)->json();
    }

    /** Stands for `pogo_queue_delete`. */
    public function delete(string $queue, string $jobId): int
    {
        return $this->node->delete($queue, $jobId);
    }

    /**
     * Stands for `pogo_queue_clear`.
     *
     * Over HTTP it waits for 130 seconds, or for `$timeout` if that is longer, because a node at work is as silent as a
     * frozen one. Then the outcome is unknown, and the node goes on. `status()` shows how many jobs are left.
     */
    public function clear(string $queue): string
    {
        return $this->node->clear($queue)->json();
    }

    /** Stands for `pogo_queue_pause`. */
    public function pause(string $queue, float $seconds = 0.0, ?string $name = null): string
    {
        $answer = $seconds === 0.0 ? $this->node->pause($queue, $name) : $this->node->pauseFor($queue, $seconds, $name);

        return $answer->json();
    }

    /** Stands for `pogo_queue_resume`. */
    public function resume(string $queue, ?string $name = null): string
    {
        return $this->node->resume($queue, $name)->json();
    }

    /**
     * Stands for `pogo_websocket_publish_with`.
     *
     * @param string[]               $channels
     * @param array{except?: string} $options
     *
     * @return int a code of pogo_websocket_publish_with, where 0 means published
     */
    public function publish(string $appId, array $channels, string $event, string $data, array $options = []): int
    {
        return $this->node->publish($appId, $channels, $event, $data, $options);
    }

    /**
     * Stands for `pogo_lock_acquire`. Over HTTP only a remote worker's job ties a lock, and a wait takes one request
     * for each 20 seconds. If the answer is lost, or a signal handler throws meanwhile, the lock may be held.
     *
     * @param array{wait?: int|float, tied?: bool} $options
     */
    public function lockAcquire(string $name, string $owner, float $seconds = 0.0, array $options = []): string
    {
        return $this->node->lockAcquire($name, $owner, $seconds, $options)->json();
    }

    /** Stands for `pogo_lock_release`. */
    public function lockRelease(string $name, string $owner): string
    {
        return $this->node->lockRelease($name, $owner)->json();
    }

    /** Stands for `pogo_lock_force_release`. */
    public function lockForceRelease(string $name): string
    {
        return $this->node->lockForceRelease($name)->json();
    }

    /** Stands for `pogo_lock_refresh`. */
    public function lockRefresh(string $name, string $owner, float $seconds): string
    {
        return $this->node->lockRefresh($name, $owner, $seconds)->json();
    }

    /** Stands for `pogo_lock_get`. */
    public function lockGet(string $name): string
    {
        return $this->node->lockGet($name)->json();
    }

    /** Stands for `pogo_lock_look`. */
    public function lockLook(string $name, string $marks = ''): string
    {
        return $this->node->lockLook($name, $marks)->json();
    }

    /** Stands for `pogo_kv_get`. */
    public function kvGet(string $key): string
    {
        return $this->node->kvGet($key)->json();
    }

    /** Stands for `pogo_kv_set`. */
    public function kvSet(string $key, string $value, float $seconds = 0.0): string
    {
        return $this->node->kvSet($key, $value, $seconds)->json();
    }

    /** Stands for `pogo_kv_add`. */
    public function kvAdd(string $key, string $value, float $seconds = 0.0): string
    {
        return $this->node->kvAdd($key, $value, $seconds)->json();
    }

    /** Stands for `pogo_kv_increment`. */
    public function kvIncrement(string $key, int $by = 1, float $seconds = 0.0, ?int $limit = null): string
    {
        return $this->node->kvIncrement($key, $by, $seconds, $limit)->json();
    }

    /** Stands for `pogo_kv_delete`. */
    public function kvDelete(string $key, ?string $expected = null): string
    {
        return $this->node->kvDelete($key, $expected)->json();
    }

    /** Stands for `pogo_kv_extend`. */
    public function kvExtend(string $key, float $seconds, ?string $expected = null): string
    {
        return $this->node->kvExtend($key, $seconds, $expected)->json();
    }

    /** Stands for `pogo_kv_clear`. */
    public function kvClear(string $prefix = ''): string
    {
        return $this->node->kvClear($prefix)->json();
    }

    /**
     * Stands for `pogo_kv_get_many`.
     *
     * @param array<string> $keys
     */
    public function kvGetMany(array $keys): string
    {
        return $this->node->kvGetMany($keys)->json();
    }

    /**
     * Stands for `pogo_kv_set_many`.
     *
     * @param array<string> $keys
     * @param array<string> $values
     */
    public function kvSetMany(array $keys, array $values, float $seconds = 0.0): string
    {
        return $this->node->kvSetMany($keys, $values, $seconds)->json();
    }

    /**
     * Of what a release has stored in a job, only the time-out counts. 0.3 has stored none.
     *
     * @param array<string, mixed> $data
     *
     * @internal
     */
    public function __unserialize(array $data): void
    {
        $timeout = $data["\0" . self::class . "\0timeout"] ?? null;
        if (is_float($timeout)) {
            $this->__construct(timeout: $timeout);
        } else {
            $this->__construct();
        }
        $this->node->markAsStored();
    }

    /** @internal */
    public function node(): Gateway
    {
        return $this->node;
    }
}
