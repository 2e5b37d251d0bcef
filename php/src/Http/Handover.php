<?php

declare(strict_types=1);

namespace Pogod\Http;

use Pogod\Answers\Clock;
use Pogod\Settings\Setting;

/**
 * Hands a stream from one page to the next page of its process.
 *
 * PHP keeps a persistent stream however its page ends, even in the middle of a call. So a page takes only a stream that
 * the page before has marked. The mark is the stream's chunk size: no variable outlives a page, but that number does.
 *
 * @internal
 */
final class Handover
{
    /** No page takes an older stream. So pages follow a change of DNS, or of the system's certificates. */
    private const LIFE_SECONDS = 60;

    /** PHP's default. A mark is larger by the second at which the stream's life ends. */
    private const UNMARKED = 8192;

    /** A page leaves no more streams than this. */
    private const MOST_NAMES = 16;

    /** @var array<string, true> the names that this page uses. Two paths may have the same authority. */
    private static array $claimed = [];

    private int $endsAt = 0;

    private function __construct(private readonly Dialer $dialer, private readonly string $name)
    {
    }

    /** Returns null if no stream is to be handed over, or if another connection of this page does that. */
    public static function claim(Dialer $dialer): ?self
    {
        $isWanted = PHP_SAPI !== 'cli' && !$dialer->address->isSocket() && !Setting::wantsSimpleHttp();
        $name = $isWanted ? self::nameFor($dialer) : null;
        if ($name === null || isset(self::$claimed[$name]) || count(self::$claimed) >= self::MOST_NAMES) {
            return null;
        }
        self::$claimed[$name] = true;

        return new self($dialer, $name);
    }

    /** @return resource|null what an earlier page has left */
    public function take(): mixed
    {
        $stream = $this->dialer->find($this->name);
        if ($stream === false) {
            return null;
        }

        $this->endsAt = stream_set_chunk_size($stream, self::UNMARKED) - self::UNMARKED;
        if (Clock::now() < $this->endsAt) {
            return $stream;
        }
        fclose($stream);

        return null;
    }

    /**
     * Opens a new stream. The one before must be closed.
     *
     * @return resource
     *
     * @throws Unsent
     */
    public function dial(float $deadline): mixed
    {
        $stream = $this->dialer->dial($deadline, $this->name);
        $hasSameTrust = self::nameFor($this->dialer) === $this->name; // the file may just have been replaced
        $this->endsAt = $hasSameTrust ? (int) Clock::now() + self::LIFE_SECONDS : 0;

        return $stream;
    }

    /** @param resource $stream between two calls; this page must not use it again */
    public function leave(mixed $stream): void
    {
        stream_set_chunk_size($stream, self::UNMARKED + $this->endsAt);
    }

    private static function nameFor(Dialer $dialer): ?string
    {
        $trust = $dialer->address->isSecure() ? $dialer->trust->fingerprint() : '';

        return $trust === null ? null : hash('xxh128', self::class . getmypid() . " {$dialer->address->name} $trust");
    }
}
