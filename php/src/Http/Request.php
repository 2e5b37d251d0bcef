<?php

declare(strict_types=1);

namespace Pogod\Http;

use Closure;
use Pogod\Answers\Clock;
use Pogod\Settings\Setting;

/**
 * One call of the API, and the rules for its tries.
 *
 * @internal
 */
final class Request
{
    /** Seconds for a try of a remote worker. Two nodes that hang still leave some of a lease's grace. */
    public const SHORT_TRY = 7.0;

    /** So much can be sent to a process that reads nothing. */
    private const BUFFERED_BYTES = 64 << 10;

    /** The failure of the first try that may have taken effect. */
    public Refused|Lost|null $doubt = null;

    /** How many of its tries have no answer yet. OpenTries keeps this number. */
    public int $openTries = 0;

    /** When the first try began that is in doubt, or open. */
    private float $sentAt = 0.0;

    private int $tries = 0;

    /**
     * @param string                 $target   the path and the query, encoded
     * @param string                 $headers  more lines of the head, each with its line break
     * @param float                  $timeout  seconds for each try
     * @param float                  $patience seconds for further rounds, if no address has served it
     * @param (Closure(): bool)|null $stops    of a poll: ends it when it says so
     * @param float                  $grace    of a page: seconds for further rounds after a failure, within $timeout
     * @param float                  $wait     seconds of $timeout for which a healthy node may hold its answer back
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
        public readonly float $grace = 0.0,
        public readonly float $wait = 0.0,
    ) {
    }

    /** Any signal ends such a wait. A short poll goes on, or its caller would take the queue for empty. */
    public function isLongPoll(): bool
    {
        return $this->stops !== null && $this->timeout > self::SHORT_TRY;
    }

    public function contentType(): string
    {
        return Attachments::areIn($this->body) ? Attachments::TYPE : 'application/json';
    }

    /** Whether one of its tries may have taken effect unseen, or may still do so. */
    public function isInDoubt(): bool
    {
        return $this->doubt !== null || $this->openTries > 0;
    }

    /** A silent node would hold it for its whole time-out: it must not be repeated, or it is too large to be sent. */
    public function needsKnock(): bool
    {
        return strlen($this->body) > ($this->repeat === Repeat::Never ? 0 : self::BUFFERED_BYTES)
            && !Setting::wantsSimpleHttp();
    }

    /** A new call must not make a change that a try of this one may have made. */
    public function mayFallBackToJson(): bool
    {
        return Attachments::areIn($this->body) && (!$this->isInDoubt() || $this->repeat !== Repeat::Numbered);
    }

    /**
     * Begins a try, and returns the first lines of its head.
     *
     * @param string|null $number from Numbering
     */
    public function begin(Address $address, ?string $number): string
    {
        $this->tries++;
        $target = $this->target;
        if (!$this->isInDoubt()) {
            $this->sentAt = Clock::now();
        } elseif ($number !== null && $this->repeat === Repeat::Numbered) {
            $target = substr_replace($target, '/repeat', strlen('/api/v1'), 0);
            $number .= ' ' . (int) ceil((Clock::now() - $this->sentAt) * 1000);
        }

        return "$this->method $address->prefix$target HTTP/1.1\r\nHost: $address->host\r\n$this->headers"
            . ($number === null ? '' : "Pogod-Call: $number\r\n")
            . ($this->wait > 0 ? '' : "Pogod-Wait: 0\r\n") // for a balancer, see examples/remote/nginx.conf
            . ($this->acceptsAttachments() ? 'Accept: ' . Attachments::TYPE . ", */*\r\n" : '');
    }

    /** A firewall may block such an answer. So only a first try asks for it, and only if another would follow. */
    private function acceptsAttachments(): bool
    {
        return $this->tries === 1 && $this->patience > 0 && !Setting::wantsSimpleHttp();
    }
}
