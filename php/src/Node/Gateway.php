<?php

declare(strict_types=1);

namespace Pogod\Node;

use Closure;
use Generator;
use LogicException;
use Pogod\Answers\Answer;
use Pogod\Answers\Code;
use Pogod\Answers\Wording;
use Pogod\Calls\Queues;
use Pogod\Calls\Store;
use Pogod\Http\Api;
use Pogod\Http\QueueCalls;
use Pogod\Http\Unsent;
use Pogod\Native\Extension;
use Pogod\Native\NativeQueues;
use Pogod\Native\NativeStore;
use Pogod\Native\ReservingSource;
use Pogod\Remote\HttpStore;
use Pogod\Remote\OpenAttempts;
use Pogod\Remote\Poller;
use Pogod\Settings\Setting;
use RuntimeException;
use Throwable;
use ValueError;

/**
 * All that a script asks of its node, other than about a delivery. It chooses once between pogo.so and HTTP.
 * No scope holds these calls.
 *
 * @internal
 */
final class Gateway
{
    /** Every node reloads PHP when this value changes. */
    private const RESTART_KEY = 'pogod:restart';

    private const SECONDS_TO_READ = 10;
    private const SECONDS_FOR_MANY = 60;

    /** Whether a worker polls over HTTP. */
    public readonly bool $isRemote;

    /** Null if the calls go through pogo.so. */
    private readonly ?Api $api;

    // Each is chosen at its first call, so that a page loads only the classes that it uses.
    private ?Queues $queues = null;
    private ?Store $store = null;

    private bool $wasStored = false;

    /**
     * @param Closure(): Api $api
     * @param string|null    $directory where the search for the node's socket begins
     * @param string|null    $url       in place of POGOD_URL
     *
     * @throws RuntimeException if a node runs this PHP, and the URL names another cluster
     */
    public function __construct(Closure $api, private readonly ?string $directory, ?string $url = null)
    {
        $this->isRemote = self::isRemote($url);
        $this->api = !$this->isRemote && Extension::isOfPogod() ? null : $api();

        $node = $this->api === null ? Extension::runningNode() : null;
        if ($node !== null && Setting::of($url, 'POGOD_URL') !== null) {
            OwnCluster::check($api(), $node);
        }
    }

    /** @return array<string, mixed> an Api refuses to be serialized, because of its token */
    public function __serialize(): array
    {
        return $this->api === null || $this->wasStored ? [] : ['api' => $this->api];
    }

    /**
     * A PHP with the extension may store this in a job. One without it then takes the node from its environment.
     *
     * @param array<string, mixed> $data
     */
    public function __unserialize(array $data): void
    {
        $this->__construct(Api::ofSettings(...), null);
        $this->markAsStored();
    }

    /** Lets it be serialized again, as in a chain's next link. It has no address or token of its own to lose. */
    public function markAsStored(): void
    {
        $this->wasStored = true;
    }

    /** @param array<string, mixed> $options */
    public function push(string $queue, string $payload, array $options): Answer
    {
        try {
            return Answer::decode($this->queues()->push($queue, $payload, $options));
        } catch (ValueError $e) {
            throw Wording::errorWithVersions($e);
        }
    }

    /**
     * @param string[]             $payloads
     * @param array<string, mixed> $options
     */
    public function pushMany(string $queue, array $payloads, array $options): Answer
    {
        try {
            return Answer::decode($this->queues()->pushMany($queue, $payloads, $options));
        } catch (ValueError $e) {
            throw Wording::errorWithVersions($e);
        }
    }

    /** @param list<array<string, mixed>> $pushes */
    public function pushEach(array $pushes): Answer
    {
        return Answer::decode($this->queues()->pushEach($pushes));
    }

    /** @param array<string, mixed> $arguments */
    public function outbox(string $call, array $arguments, float $timeout): Answer
    {
        return Answer::decode($this->queues()->outbox($call, $arguments, $timeout));
    }

    public function status(?string $queue): Answer
    {
        return Answer::decode($this->queues()->status($queue));
    }

    public function list(string $queue, string $state, int $limit, string $cursor): Answer
    {
        return Answer::decode($this->queues()->list($queue, $state, $limit, $cursor));
    }

    public function failed(string $queue, int $limit): Answer
    {
        return Answer::decode($this->queues()->failed($queue, $limit));
    }

    public function retryFailed(string $queue, string $id): Answer
    {
        return Answer::decode($this->queues()->retryFailed($queue, $id));
    }

    public function restartFailed(string $queue, string $id): Answer
    {
        return Answer::decode($this->queues()->restartFailed($queue, $id));
    }

    public function forgetFailed(string $queue, string $id): Answer
    {
        return Answer::decode($this->queues()->forgetFailed($queue, $id));
    }

    public function purgeFailed(string $queue): Answer
    {
        return Answer::decode($this->queues()->purgeFailed($queue));
    }

    public function signal(string $queue, string $id, string $name, string $value): Answer
    {
        return Answer::decode($this->queues()->signal($queue, $id, $name, $value));
    }

    public function signalKey(string $queue, string $key, string $name, string $value): Answer
    {
        return Answer::decode($this->queues()->signalKey($queue, $key, $name, $value));
    }

    /** @return int a Code */
    public function delete(string $queue, string $id): int
    {
        return $this->queues()->delete($queue, $id);
    }

    public function clear(string $queue): Answer
    {
        return Answer::decode($this->queues()->clear($queue));
    }

    public function pause(string $queue, ?string $name = null): Answer
    {
        return Answer::decode($this->queues()->pause($queue, $name));
    }

    public function pauseFor(string $queue, float $seconds, ?string $name = null): Answer
    {
        return Answer::decode($this->queues()->pauseFor($queue, $seconds, $name));
    }

    public function resume(string $queue, ?string $name = null): Answer
    {
        return Answer::decode($this->queues()->resume($queue, $name));
    }

    /**
     * @param string[]             $channels
     * @param array<string, mixed> $options
     *
     * @return int a HubCode
     */
    public function publish(string $app, array $channels, string $event, string $data, array $options): int
    {
        return $this->queues()->publish($app, $channels, $event, $data, $options);
    }

    /** @param array<string, mixed> $options */
    public function lockAcquire(string $name, string $owner, float $seconds, array $options = []): Answer
    {
        return Answer::decode($this->store()->lockAcquire($name, $owner, $seconds, $options));
    }

    public function lockRelease(string $name, string $owner): Answer
    {
        return Answer::decode($this->store()->lockRelease($name, $owner));
    }

    public function lockForceRelease(string $name): Answer
    {
        return Answer::decode($this->store()->lockForceRelease($name));
    }

    public function lockRefresh(string $name, string $owner, float $seconds): Answer
    {
        return Answer::decode($this->store()->lockRefresh($name, $owner, $seconds));
    }

    public function lockGet(string $name): Answer
    {
        return Answer::decode($this->store()->lockGet($name));
    }

    public function lockLook(string $name, string $marks): Answer
    {
        return Answer::decode($this->store()->lockLook($name, $marks));
    }

    public function kvGet(string $key): Answer
    {
        return Answer::decode($this->store()->kvGet($key));
    }

    public function kvSet(string $key, string $value, float $ttl = 0.0): Answer
    {
        return Answer::decode($this->store()->kvSet($key, $value, $ttl));
    }

    public function kvAdd(string $key, string $value, float $ttl): Answer
    {
        return Answer::decode($this->store()->kvAdd($key, $value, $ttl));
    }

    public function kvIncrement(string $key, int $by, float $ttl, ?int $limit): Answer
    {
        return Answer::decode($this->store()->kvIncrement($key, $by, $ttl, $limit));
    }

    public function kvDelete(string $key, ?string $expected): Answer
    {
        return Answer::decode($this->store()->kvDelete($key, $expected));
    }

    public function kvExtend(string $key, float $ttl, ?string $expected): Answer
    {
        return Answer::decode($this->store()->kvExtend($key, $ttl, $expected));
    }

    public function kvClear(string $prefix): Answer
    {
        return Answer::decode($this->store()->kvClear($prefix));
    }

    /** @param array<string> $keys */
    public function kvGetMany(array $keys): Answer
    {
        return Answer::decode($this->store()->kvGetMany($keys));
    }

    /**
     * @param array<string> $keys
     * @param array<string> $values
     */
    public function kvSetMany(array $keys, array $values, float $ttl): Answer
    {
        return Answer::decode($this->store()->kvSetMany($keys, $values, $ttl));
    }

    /**
     * @param class-string<Throwable> $exception is thrown if no node answers
     *
     * @return non-empty-list<array<string, mixed>> the figures of one queue, or of all
     */
    public function figures(?string $queue, string $exception): array
    {
        $queues = $this->status($queue)->fields['queues'];
        if ($queues !== []) {
            return $queues;
        }

        $why = $this->lastError() ?? 'No pogod node answers. Does `pogod serve` run?';

        throw (new Answer(Code::UNAVAILABLE, $why))->toException('tell of its queues', $exception);
    }

    /** @return Generator<Answer> the pages of a list, up to the first refusal */
    public function pages(string $queue, string $state, int $size): Generator
    {
        $cursor = '';
        do {
            $page = $this->list($queue, $state, $size, $cursor);
            yield $page;
            $cursor = $page->fields['cursor'] ?? '';
        } while ($cursor !== '');
    }

    /** Makes all nodes reload PHP. $revision is the framework's own signal for that. */
    public function askForRestart(string $revision): Answer
    {
        return $this->kvSet(self::RESTART_KEY, bin2hex(random_bytes(8)) . " $revision");
    }

    /** Its `value` changes with each askForRestart(). */
    public function lastRestart(): Answer
    {
        return $this->kvGet(self::RESTART_KEY);
    }

    /** A job with its `payload` and `steps`, in any state. */
    public function job(string $queue, string $id): Answer
    {
        $api = $this->http(self::SECONDS_TO_READ);
        $path = 'queues/' . Api::segment($queue) . '/jobs/' . Api::segment($id) . '/steps';

        return $api->forJob(OpenAttempts::runningAt($api))->read($path, 'id');
    }

    /** Deletes a job unless it has changed since it had that version. */
    public function deleteVersion(string $queue, string $id, string $version): Answer
    {
        $api = $this->http(self::SECONDS_TO_READ);
        $path = 'queues/' . Api::segment($queue) . '/jobs/' . Api::segment($id) . '?version=' . rawurlencode($version);

        return $api->forJob(OpenAttempts::runningAt($api))->answer('DELETE', $path, 'count');
    }

    /**
     * Asks the node's index of Laravel's failed jobs.
     *
     * @param 'GET'|'DELETE'                 $method
     * @param string                         $expected a member of the answer
     * @param array<string, string|int|null> $query    an empty value is left out
     */
    public function laravelFailed(string $method, string $path, string $expected, array $query): Answer
    {
        $api = $this->http(self::SECONDS_FOR_MANY);
        $path = "laravel/failed$path?" . http_build_query(array_diff($query, ['']), '', '&', PHP_QUERY_RFC3986);
        $answer = $api->forJob(OpenAttempts::runningAt($api))->answer($method, $path, $expected);

        return $answer->says('gone') ? new Answer($answer->code, Wording::ofUnknownRoute($answer->message)) : $answer;
    }

    /** For what no native function does. It leads to the node that a push would reach. */
    public function http(float $timeout): Api
    {
        $directory = $this->api === null ? null : $this->directory; // pogo.so knows only the script's

        return $this->isRemote ? $this->api()->copy($timeout) : new Api(null, null, null, null, $directory, $timeout);
    }

    /** Whether calls go to POGOD_URL, and not to a node's socket. */
    public function usesUrl(): bool
    {
        try {
            return $this->isRemote && str_contains($this->api()->destination(), '://');
        } catch (Unsent) { // of the search for a socket
            return false;
        }
    }

    /** Whether calls go over HTTP, and are not those of a remote job, which wait for a node. */
    public function givesUpInOutage(): bool
    {
        return $this->isRemote && OpenAttempts::runningAt($this->api()) === null;
    }

    /**
     * Whether a worker in this PHP polls over HTTP. A URL wins over pogo.so, except in PHP that a node runs.
     *
     * @param string|null $url in place of POGOD_URL
     */
    public static function isRemote(?string $url = null): bool
    {
        return !Extension::isLoaded() || (Extension::runningNode() === null && Setting::of($url, 'POGOD_URL') !== null);
    }

    /** Whether this PHP has pogo.so. With another extension of that name, a worker without a URL gets no job. */
    public static function isLinked(): bool
    {
        return Extension::isOfPogod();
    }

    /**
     * For any script but that of a [[worker]].
     *
     * @param mixed $workAhead see ReservingSource
     */
    public function source(mixed $workAhead = null): ReservingSource|Poller
    {
        return $this->isRemote ? $this->poller() : new ReservingSource($workAhead);
    }

    public function poller(): Poller
    {
        return Poller::of($this->api ?? throw new LogicException('A PHP that uses pogo.so is no remote worker.'));
    }

    /** Why the last call over HTTP failed, or null. */
    public function lastError(): ?string
    {
        return $this->api?->error;
    }

    /** Through the extension, all instances have the same node. */
    public function isSameAs(self $other): bool
    {
        return $this->api === $other->api;
    }

    /** Only over HTTP. */
    private function api(): Api
    {
        return $this->api ?? throw new LogicException('pogo.so has all calls.');
    }

    private function queues(): Queues
    {
        return $this->queues ??= $this->api === null
            ? new NativeQueues()
            : new QueueCalls($this->api, OpenAttempts::runningAt(...));
    }

    private function store(): Store
    {
        return $this->store ??= $this->api === null ? new NativeStore() : new HttpStore($this->api);
    }
}
