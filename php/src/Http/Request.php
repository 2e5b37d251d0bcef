<?php

declare(strict_types=1);

namespace Pogod\Http;

use Closure;

/**
 * One call of the API, and the rules for its tries.
 *
 * @internal
 */
final class Request
{
    /** Seconds for a try of a remote worker. Two nodes that hang still leave some of a lease's grace. */
    public const SHORT_TRY = 7.0;

    private const ROUTINE = '~^/api/v1/(pushes|offers|locks/|kv/|outbox/|apps/[^/]+/events'
        . '|queues/[^/]+/(jobs$|jobs/batch|signals|offers/|deliveries/))~';

    /** The failure of the first try that may have taken effect. */
    public Refused|Lost|null $doubt = null;

    /**
     * @param string                 $target   the path and the query, encoded
     * @param string                 $headers  more lines of the head, each with its line break
     * @param float                  $timeout  seconds for each try
     * @param float                  $patience seconds for further rounds, if no address has served it
     * @param (Closure(): bool)|null $stops    of a poll: ends it when it says so
     */
    public function __construct(
        public readonly string $method,
        public readonly string $target,
        public readonly string $body,
        public readonly string $headers,
        public readonly float $timeout,
        public readonly Repeat $repeat,
        public readonly float $patience = 0.0,
        public readonly ?Closure $stops = null,
    ) {
    }

    /** Any signal ends such a wait. A short poll goes on, or its caller would take the queue for empty. */
    public function isLongPoll(): bool
    {
        return $this->stops !== null && $this->timeout > self::SHORT_TRY;
    }

    /** After its answer to such a change, a node that stops leaves the connection open for a moment. */
    public function isRoutine(): bool
    {
        return $this->method === 'POST' && preg_match(self::ROUTINE, $this->target) === 1;
    }
}
