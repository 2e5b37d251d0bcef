<?php

declare(strict_types=1);

namespace Pogod\Symfony\Messenger;

use Pogod\Remote\QueueList;
use Pogod\Settings\Parse;
use Symfony\Component\Messenger\Exception\InvalidArgumentException;

/**
 * What the DSN and the options of a transport say.
 *
 * @internal
 */
final class Dsn
{
    public const SCHEME = 'pogod://';

    /** Seconds for one attempt, as with Messenger's own transports. */
    public const DEFAULT_TIMEOUT = 3600;

    /** A delivery counts up to ten unfinished attempts, and the last three are for giving up. */
    private const MOST_UNFINISHED = 7;

    /** Options of Symfony's transports that mean nothing here. A DSN may keep them. */
    private const IGNORED = [
        'auto_setup', 'host', 'port', 'timeout', 'read_timeout', 'ssl', 'transport_name',
        // Doctrine
        'table_name', 'use_notify', 'check_delayed_interval', 'get_notify_timeout',
        // Redis
        'group', 'consumer', 'delete_after_ack', 'delete_after_reject', 'lazy', 'claim_interval', 'stream_max_entries',
        'serializer', 'dbindex', 'auth', 'retry_interval', 'persistent_id', 'cluster', 'sentinel', 'sentinel_auth',
        'sentinel_master', 'redis_sentinel',
        // AMQP
        'vhost', 'user', 'login', 'password', 'queues', 'exchange', 'delay', 'retry', 'persistent', 'frame_max',
        'channel_max', 'heartbeat', 'write_timeout', 'confirm_timeout', 'connect_timeout', 'rpc_timeout', 'cacert',
        'cert', 'key', 'verify', 'sasl_method', 'connection_name',
        // Beanstalkd
        'tube_name', 'ttr', 'bury_on_reject',
        // Amazon SQS
        'buffer_size', 'wait_time', 'poll_timeout', 'visibility_timeout', 'access_key', 'secret_key', 'session_token',
        'endpoint', 'region', 'account', 'sslmode', 'debug', 'queue_attributes', 'queue_tags', 'delete_on_rejection',
        'retry_delay',
        // in-memory
        'serialize',
    ];

    private const KNOWN = [
        // The queue, in place of the name in the DSN.
        'queue_name',
        // The same as `queue_name`, which goes before it.
        'stream',
        // A duration: how long one attempt may take. If it is not set, a `visibility_timeout` in `pogod.toml` counts,
        // or else an hour.
        'redeliver_timeout',
        // From 1 to 7: a message fails after so many attempts in a row that crashed, exited or timed out.
        'max_unfinished',
        // A duration: how long an idle `messenger:consume` waits for a message in one request, at most 20 seconds. If
        // it is not set, `--sleep` counts.
        'block_for',
    ];

    private const OR_DURATION = ', or a duration such as 20s or 1h30m';

    public readonly string $queue;

    /** Seconds for one attempt. Null: the queue's visibility_timeout if that is set, or else DEFAULT_TIMEOUT. */
    public readonly ?float $timeout;

    /** After so many crashes and time-outs in a row, a message has failed. */
    public readonly int $maxUnfinished;

    /** Seconds for which the poll of a remote worker may wait for a message. Null: it is not set. */
    public readonly ?float $blockFor;

    /** @param array<string, mixed> $options */
    public function __construct(string $dsn, array $options)
    {
        // @mago-expect analysis:possibly-undefined-int-array-index(2),possibly-null-argument(2) the sum has both parts
        [$name, $query] = explode('?', substr(trim($dsn), strlen(self::SCHEME)), 2) + [1 => ''];
        parse_str($query, $fromQuery);

        // The DSN was written for pogod. The options may be those of any earlier transport.
        $meant = [...array_keys($fromQuery), ...array_filter(array_keys($options), self::resemblesKnown(...))];
        $unknown = array_diff($meant, self::KNOWN, self::IGNORED);
        self::expect(!$unknown, $dsn, sprintf(
            'there is no option "%s"; the options are %s',
            implode('", "', $unknown),
            implode(', ', self::KNOWN),
        ));
        $isSet = static fn (mixed $value): bool => !Parse::isBlank($value);
        $options = array_filter($fromQuery, $isSet) + array_filter($options, $isSet);

        self::expect(!preg_match('/^[^:]*(\.|localhost)[^:]*:\d+/', $name), $dsn, 'write pogod://QUEUE, no host');
        $queue = $options['queue_name'] ?? $options['stream'] ?? rtrim($name, '/');
        self::expect(is_scalar($queue) && !preg_match('~[/@\s]~', (string) $queue), $dsn, 'write pogod://QUEUE');
        $this->queue = $queue === '' ? 'default' : (string) $queue;
        self::expect(!QueueList::isPattern($this->queue), $dsn, 'a transport has one queue, so it must not end in *');

        $timeout = $options['redeliver_timeout'] ?? null;
        $this->timeout = Parse::seconds($timeout);
        $isTime = $timeout === null || ($this->timeout ?? 0) > 0;
        self::expect($isTime, $dsn, 'redeliver_timeout must be a number of seconds above 0' . self::OR_DURATION);

        $most = filter_var($options['max_unfinished'] ?? 3, FILTER_VALIDATE_INT);
        $fits = $most >= 1 && $most <= self::MOST_UNFINISHED;
        self::expect($fits, $dsn, 'max_unfinished must be from 1 to ' . self::MOST_UNFINISHED);
        // @mago-expect analysis:invalid-property-assignment-value expect() has refused false
        $this->maxUnfinished = $most;

        $wait = $options['block_for'] ?? null;
        $this->blockFor = Parse::seconds($wait);
        $isWait = $wait === null || $this->blockFor !== null;
        self::expect($isWait, $dsn, 'block_for must be a number of seconds, such as 5' . self::OR_DURATION);
    }

    /** Returns pogod's DSN in one such as trace(pogod://default), whose factory passes it on. Others stay the same. */
    public static function unwrap(string $dsn): string
    {
        return preg_match('~^(?:[\w.+-]+\(\s*)+(' . self::SCHEME . '[^()]*)\)~', $dsn, $match) ? $match[1] : $dsn;
    }

    private static function resemblesKnown(int|string $option): bool
    {
        return min(array_map(static fn (string $known): int => levenshtein("$option", $known), self::KNOWN)) <= 2;
    }

    private static function expect(bool $holds, string $dsn, string $otherwise): void
    {
        if (!$holds) {
            throw new InvalidArgumentException("The transport \"$dsn\" is invalid: $otherwise.");
        }
    }
}
