<?php

declare(strict_types=1);

namespace Pogod\Node;

use Closure;
use Generator;
use LogicException;
use Pogod\Http\Api;
use Pogod\Remote\Poller;
use Throwable;
use ValueError;

/**
 * All that a script asks of its node, other than about a delivery. Each call takes the extension if that has it, and
 * HTTP otherwise. Nothing here is held by together().
 *
 * @internal
 */
final class Gateway
{
    /** The options of a push that only describe its job, so an older node may do without them. */
    public const DESCRIBING = ['name', 'group', 'tags'];

    /** Every node reloads PHP when this value changes. */
    private const RESTART_KEY = 'pogod:restart';

    private readonly Extension $extension;
    private readonly ?Http $http;

    /** @param Closure(): Api $api is not called if the extension has all calls */
    public function __construct(Closure $api)
    {
        $this->extension = new Extension();
        $this->http = Extension::isComplete() ? null : new Http($api());
    }

    /** Answers as the native function "pogo_$name" does. */
    public function call(string $name, mixed ...$arguments): string|int
    {
        $driver = $this->http === null || Extension::takes($name, $arguments) ? $this->extension : $this->http;

        return $driver->call($name, $arguments);
    }

    /** Is call() for a function that answers JSON. An older node causes no warning, because the answer tells of it. */
    public function ask(string $name, mixed ...$arguments): Answer
    {
        return Answer::decode(@$this->call($name, ...$arguments));
    }

    /** Takes jobs for a PHP without the extension. */
    public function poller(): Poller
    {
        return Poller::of($this->http->api ?? throw new LogicException('A PHP with pogo.so is no remote worker.'));
    }

    /** Why the last call over HTTP failed, or null. */
    public function lastError(): ?string
    {
        return $this->http?->api->error;
    }

    /** With the extension, all instances have the same node. */
    public function isSameAs(self $other): bool
    {
        return $this->http === $other->http;
    }

    /**
     * Answers as pogo_queue_push_with. An older node gets the job without the options that only describe it.
     *
     * @param array<string, mixed> $options
     */
    public function push(string $queue, string $payload, array $options): string
    {
        return $this->pushEvenIfOlder('queue_push_with', $queue, $payload, $options);
    }

    /**
     * Is push() for a successor. Null: nothing was pushed, because the node or its feature level is too old for one.
     *
     * @param array<string, mixed> $options
     */
    public function pushUnlessOlder(string $queue, string $payload, array $options): ?string
    {
        return $this->unlessOlder('queue_push_with', $queue, $payload, $options);
    }

    /**
     * Is push() for pogo_queue_push_many. Null: nothing was pushed, because `each` does more than describe jobs, and
     * the node or its feature level is too old for that.
     *
     * @param list<string>         $payloads
     * @param array<string, mixed> $options
     */
    public function pushMany(string $queue, array $payloads, array $options): ?string
    {
        $own = array_keys(array_merge(...$options['each'] ?? []));

        return array_diff($own, self::DESCRIBING) === []
            ? $this->pushEvenIfOlder('queue_push_many', $queue, $payloads, $options)
            : $this->unlessOlder('queue_push_many', $queue, $payloads, $options);
    }

    /**
     * @param class-string<Throwable> $exception is thrown if no node answers
     *
     * @return non-empty-list<array<string, mixed>> the figures of one queue, or of all
     */
    public function figures(?string $queue, string $exception): array
    {
        $queues = $this->ask('queue_status', $queue)->fields['queues'];
        if ($queues !== []) {
            return $queues;
        }

        $why = $this->lastError() ?? 'No pogod node answers. Does `pogod serve` run?';

        throw (new Answer(Code::UNAVAILABLE, $why))->toException('tell of its queues', $exception);
    }

    /** @return Generator<string, Answer> the pages of a list, each under its cursor, up to the first refusal */
    public function pages(string $queue, string $state, int $size, string $cursor = ''): Generator
    {
        do {
            $page = $this->ask('queue_list', $queue, $state, $size, $cursor);
            yield $cursor => $page;
            $cursor = $page->fields['cursor'] ?? '';
        } while ($cursor !== '');
    }

    /** As Http::job(). */
    public function job(string $queue, string $id, string $directory): Answer
    {
        return $this->http($directory)->job($queue, $id);
    }

    /** For what no native function reads. With the extension, it goes to the socket of the node of this directory. */
    public function http(string $directory): Http
    {
        return $this->http ?? new Http(new Api(null, null, null, null, $directory, Http::SECONDS_TO_READ));
    }

    /** Makes all nodes reload PHP. $revision is the framework's own signal for that. */
    public function askForRestart(string $revision): Answer
    {
        return $this->ask('kv_set', self::RESTART_KEY, bin2hex(random_bytes(8)) . " $revision");
    }

    /** Its `value` changes with each askForRestart(). */
    public function lastRestart(): Answer
    {
        return $this->ask('kv_get', self::RESTART_KEY);
    }

    private function unlessOlder(string $name, mixed ...$arguments): ?string
    {
        try {
            $json = $this->call($name, ...$arguments);
        } catch (ValueError $e) {
            return Wording::refusesNames($e) || Wording::refusesSuccessors($e) ? null : throw $e;
        }

        return Answer::decode($json)->says('held_back') ? null : $json;
    }

    /**
     * A node that refuses an option has pushed nothing. That is not remembered, for it may be upgraded next.
     *
     * @param string|list<string>  $payloads
     * @param array<string, mixed> $options
     */
    private function pushEvenIfOlder(string $name, string $queue, string|array $payloads, array $options): string
    {
        try {
            return $this->call($name, $queue, $payloads, $options);
        } catch (ValueError $e) {
            $older = match (true) {
                Wording::refusesGroups($e) => self::withoutGroups($options),
                Wording::refusesNames($e) => array_diff_key($options, array_flip(['name', 'group', 'each'])),
                default => $options,
            };

            return $older === $options ? throw $e : $this->pushEvenIfOlder($name, $queue, $payloads, $older);
        }
    }

    /**
     * @param array<string, mixed> $options
     *
     * @return array<string, mixed>
     */
    private static function withoutGroups(array $options): array
    {
        $without = static fn (mixed $some): array => array_diff_key((array) $some, ['group' => true]);
        if (is_array($options['each'] ?? null)) {
            $options['each'] = array_map($without, $options['each']);
        }

        return $without($options);
    }
}
