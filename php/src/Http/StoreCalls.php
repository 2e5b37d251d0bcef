<?php

declare(strict_types=1);

namespace Pogod\Http;

use Pogod\Answers\Clock;
use Pogod\Answers\Code;
use Pogod\Answers\Limits;
use Pogod\Answers\Wording;
use ValueError;

/**
 * The pogo_lock and pogo_kv functions over HTTP. Pogod\Client describes them.
 *
 * @internal
 */
final class StoreCalls
{
    private const MOST_WAIT = 86400;

    /** The node lets one request wait no longer. */
    private const WAIT_OF_REQUEST = 20.0;

    /** The node takes up to two minutes to clear. */
    private const SECONDS_TO_CLEAR = 120.0;

    /** For each text of a request: the node's word for it, its most bytes, and whether it may be empty. */
    private const TEXTS = [
        'name' => ['name', 1 << 10, false],
        'owner' => ['owner', 256, false],
        'key' => ['key', 1 << 10, false],
        'prefix' => ['prefix', 1 << 10, true],
        'value' => ['value', 1 << 20, true],
        'expected' => ['value', 1 << 20, true],
        'marks' => ['prefix of marks', 1 << 10, true],
        'keys' => ['key', 1 << 10, false],
        'values' => ['value', 1 << 20, true],
    ];

    private const SINCE_0_8 = ['locks/look', 'kv/get-many', 'kv/set-many'];

    private const JSON = JSON_UNESCAPED_SLASHES | JSON_UNESCAPED_UNICODE | JSON_THROW_ON_ERROR;

    public function __construct(private readonly Api $api)
    {
    }

    /**
     * A long wait takes several requests. The next is sent only after the node has said that the lock is held.
     *
     * @param array<mixed> $options
     * @param string|null  $tiedTo  a remote delivery
     */
    public function acquire(string $name, string $owner, float $seconds, array $options, ?string $tiedTo = null): string
    {
        self::checkSeconds('locks/acquire', $seconds);
        $members = ['name' => $name, 'owner' => $owner, 'ttl' => $seconds] + array_filter(['delivery' => $tiedTo]);
        $left = self::wait($options);
        $end = Clock::now() + $left;

        do {
            $wait = min($left, self::WAIT_OF_REQUEST, $this->api->longestWait());
            $answer = $this->call('POST', 'locks/acquire', $members + ['wait' => $wait], $wait);
            $left = min($left - $wait, $end - Clock::now());
        } while ($left > 0 && json_decode($answer)->code === Code::UNMET);

        return $answer;
    }

    public function release(string $name, string $owner): string
    {
        return $this->change('locks/release', compact('name', 'owner'));
    }

    public function forceRelease(string $name): string
    {
        return $this->change('locks/force-release', compact('name'));
    }

    public function refresh(string $name, string $owner, float $ttl): string
    {
        return $this->change('locks/refresh', compact('name', 'owner', 'ttl'));
    }

    public function holder(string $name): string
    {
        return $this->call('GET', 'locks/holder', compact('name'));
    }

    public function look(string $name, string $marks): string
    {
        return $this->call('GET', 'locks/look', compact('name', 'marks'), expected: 'owner');
    }

    public function get(string $key): string
    {
        return $this->call('GET', 'kv/value', compact('key'));
    }

    /** @param array<mixed> $keys */
    public function getMany(array $keys): string
    {
        $members = ['keys' => self::strings('kv/get-many', 1, 'keys', $keys)];

        return $this->call('POST', 'kv/get-many', $members, expected: 'values');
    }

    /**
     * @param array<mixed> $keys
     * @param array<mixed> $values
     */
    public function setMany(array $keys, array $values, float $ttl): string
    {
        self::checkSeconds('kv/set-many', $ttl);
        $keys = self::strings('kv/set-many', 1, 'keys', $keys);
        $values = self::strings('kv/set-many', 2, 'values', $values);

        return $this->call('POST', 'kv/set-many', compact('keys', 'values', 'ttl'), expected: 'code');
    }

    /** @param array<string, string|int|float|null> $members those that are null are left out */
    public function change(string $path, array $members): string
    {
        // @mago-expect analysis:possibly-invalid-argument a ttl is a number
        self::checkSeconds($path, $members['ttl'] ?? 0.0);

        return $this->call('POST', $path, array_filter($members, fn (mixed $value): bool => $value !== null));
    }

    public function clear(string $prefix): string
    {
        return $this->call('POST', 'kv/clear', ['prefix' => $prefix], self::SECONDS_TO_CLEAR, 'count');
    }

    /** @param array<string, string|int|float|list<string>> $members */
    private function call(
        string $method,
        string $path,
        array $members,
        float $longer = 0.0,
        string $expected = 'clock',
    ): string {
        $this->api->error = null;

        try {
            self::checkTexts($members);
            [$query, $body] = $method === 'GET'
                ? ['?' . http_build_query($members, '', '&', PHP_QUERY_RFC3986), '']
                : ['', json_encode($members, self::JSON)];
            $repeat = match ($path) {
                'kv/clear' => Repeat::Never,
                'kv/get-many' => Repeat::Always,
                default => Repeat::Numbered,
            };
            $send = fn (): string => $this->api->ask(
                // self::JSON throws in place of false.
                // @mago-expect analysis:possibly-false-argument,falsable-return-statement,invalid-return-statement
                $this->api->prepare($method, $path . $query, $body, $longer, $repeat),
                $expected,
            )[1];

            return $this->api->isForJob() ? (new ChangeOfJob($this->api, $path, $members))->make($send) : $send();
        } catch (Refused | Unsent | Lost $e) {
            if ($e->getCode() === 404 && in_array($path, self::SINCE_0_8, true)) {
                $this->api->error = Wording::ofUnknownRoute($e->getMessage());
            }

            return json_encode($this->api->failure($e), self::JSON | JSON_INVALID_UTF8_SUBSTITUTE);
        }
    }

    /**
     * Refuses as the node would, in its words: a request cannot carry a text that is not UTF-8, or is of any length.
     *
     * @param array<string, string|int|float|list<string>> $members
     */
    private static function checkTexts(array $members): void
    {
        foreach (array_intersect_key($members, self::TEXTS) as $member => $texts) {
            foreach ((array) $texts as $text) {
                self::checkText((string) $text, ...self::TEXTS[$member]);
            }
        }
    }

    private static function checkText(string $text, string $what, int $most, bool $mayBeEmpty): void
    {
        $bytes = strlen($text);
        if ($bytes === 0 && !$mayBeEmpty) {
            throw new Refused("invalid: the $what is empty", Code::FAILED);
        }
        if ($bytes > $most) {
            throw new Refused("too long: the $what has $bytes bytes, and may have $most", Code::TOO_LARGE);
        }
        if (preg_match('//u', $text) !== 1) {
            throw new Refused("invalid: the $what is not UTF-8: base64-encode it", Code::FAILED);
        }
    }

    /**
     * @param array<mixed> $given
     *
     * @return list<string>
     */
    private static function strings(string $path, int $position, string $argument, array $given): array
    {
        $strings = array_values(array_filter($given, is_string(...)));

        return count($strings) === count($given)
            ? $strings
            : throw self::mistake($path, $position, $argument, 'must have only strings');
    }

    private static function checkSeconds(string $path, float $seconds): void
    {
        if (!($seconds >= 0 && $seconds <= Limits::MOST_SECONDS)) {
            $rule = 'must be between 0 (for ever) and ' . Limits::MOST_SECONDS . ' seconds (ten years)';

            throw self::mistake($path, $path === 'kv/extend' ? 2 : 3, 'seconds', $rule);
        }
    }

    /**
     * Checks the options of acquire().
     *
     * @param array<mixed> $options
     */
    private static function wait(array $options): float
    {
        foreach ($options as $name => $value) {
            $rule = match (true) {
                $value === null => null,
                $name === 'wait' => (is_int($value) || is_float($value)) && $value >= 0 && $value <= self::MOST_WAIT
                    ? null
                    : 'must have a number from 0 to ' . self::MOST_WAIT . ' (a day) as "wait"',
                $name === 'tied' => is_bool($value) ? null : 'must have true or false as "tied"',
                default => 'may have only the options "wait" and "tied"',
            };
            $rule === null || throw self::mistake('locks/acquire', 4, 'options', $rule);
        }

        return (float) ($options['wait'] ?? 0);
    }

    /** Words an error as the native function of a path does. */
    private static function mistake(string $path, int $position, string $argument, string $rule): ValueError
    {
        $function = 'pogo_' . strtr($path, ['locks/' => 'lock_', 'kv/' => 'kv_', '-' => '_']);

        return new ValueError("$function(): Argument #$position (\$$argument) $rule");
    }
}
