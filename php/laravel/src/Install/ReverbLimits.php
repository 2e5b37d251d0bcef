<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

/**
 * Gives the hub limits under which it accepts what Reverb has accepted. Where Reverb has no limit, a key gets its
 * highest value.
 *
 * @internal
 */
final class ReverbLimits
{
    /** The highest values of the keys of [websocket] that Reverb has no limit for. */
    private const UNLIMITED = [
        'max_visitor_connections' => 10_000_000,
        'max_visitor_subscriptions' => 10_000_000,
        'max_visitor_bytes' => 1 << 40,
    ];

    private const MOST_MEMBERS = 10_000;
    private const MOST_CLIENT_EVENTS = 10_000;
    private const MOST_EVENT_BYTES = 8 << 20;
    private const LONGEST_PING = 3600;
    private const DEFAULT_EVENT_BYTES = 256 << 10;

    /** Reverb's defaults, for requests and messages, and for activity_timeout. */
    private const REVERB_BYTES = 10_000;
    private const REVERB_PING = 30;

    /**
     * Adds the keys that [websocket] lacks. They hold for all apps, so the most generous app decides.
     *
     * @param non-empty-array<array<string, mixed>> $apps
     */
    public static function addToHub(Plan $plan, array $apps): void
    {
        $request = (int) config('reverb.servers.reverb.max_request_size', self::REVERB_BYTES);
        $bytes = max($request, ...array_map(self::messageBytes(...), array_values($apps)));
        $ping = max(array_map(fn (array $app): int => (int) ($app['activity_timeout'] ?? self::REVERB_PING), $apps));

        $keys = array_filter([
            'ping' => min(max($ping, 1), self::LONGEST_PING) . 's',
            'max_event_bytes' => $request > self::DEFAULT_EVENT_BYTES ? min($request, self::MOST_EVENT_BYTES) : null,
            'max_http_event_bytes' => min($bytes, self::MOST_EVENT_BYTES),
        ] + self::UNLIMITED);
        $written = array_filter($keys, fn (string $key): bool => self::isSet($plan, $key), ARRAY_FILTER_USE_KEY);
        $keys = array_diff_key($keys, $written);

        if ($keys) {
            self::write($plan, implode("\n", Plan::pairs($keys)));
        }
        if ($written) {
            $plan->checks[] = 'These keys of [websocket] stay as they are, and may refuse what Reverb accepts: '
                . implode(', ', array_keys($written)) . '.';
        }
        if ($bytes > self::MOST_EVENT_BYTES) {
            $plan->checks[] = 'Reverb accepts larger events than pogod, where no event may have over 8 MiB.';
        }
        if ($highest = array_keys(array_intersect_key($keys, self::UNLIMITED))) {
            $plan->notes[] = 'Reverb has no such limits, so these keys of [websocket] get their highest values: '
                . implode(', ', $highest) . '. Lower those of max_visitor_* to keep one address from filling the hub.';
        }
    }

    /**
     * @param array<string, mixed> $app
     * @return array<string, int> keys of its [[websocket.app]]
     */
    public static function ofApp(array $app): array
    {
        $clientEvents = min(self::attempts($app) ?? PHP_INT_MAX, self::MOST_CLIENT_EVENTS);

        return [
            'max_members' => self::MOST_MEMBERS,
            'max_client_events' => self::takesClientEvents($app) ? $clientEvents : 0,
        ];
    }

    /**
     * Says where the keys of ofApp() are not Reverb's own limits.
     *
     * @param array<string, mixed> $app
     */
    public static function tellOfApp(Plan $plan, array $app): void
    {
        $id = $app['app_id'];
        $plan->notes[] = "Reverb does not limit a presence channel, so the app $id has the highest max_members: "
            . number_format(self::MOST_MEMBERS) . ' users.';

        if (!self::takesClientEvents($app)) {
            return;
        }
        $perSecond = number_format(self::ofApp($app)['max_client_events']);
        if (self::attempts($app) === null) {
            $plan->notes[] = "Reverb does not limit client events, so the app $id has the highest max_client_events: "
                . "$perSecond a second.";
        } else {
            $plan->checks[] = "The rate_limiting of the app $id has become max_client_events: $perSecond a second. "
                . 'pogod counts only client events, has no decay_seconds, and closes no socket for it.';
        }
    }

    /** A file that has [websocket] in another form, such as dotted keys, cannot get that header too. */
    private static function write(Plan $plan, string $lines): void
    {
        $trial = clone $plan;
        $trial->addTo('websocket', $lines);

        if (Toml::of($trial->toml)->refusal === null) {
            $plan->addTo('websocket', $lines);
        } else {
            $plan->todo[] = 'Add these keys to [websocket]: ' . str_replace("\n", ', ', $lines) . '.';
        }
    }

    /** Whether pogod.toml or a file that it includes sets a key of [websocket]. */
    private static function isSet(Plan $plan, string $key): bool
    {
        return (bool) array_filter(Toml::of($plan->toml)->get('[websocket]', $key, 'where'));
    }

    /** @param array<string, mixed> $app */
    private static function messageBytes(array $app): int
    {
        // An application without config/reverb.php has Reverb's default. An empty value turns the limit off.
        $bytes = (int) (array_key_exists('max_message_size', $app) ? $app['max_message_size'] : self::REVERB_BYTES);

        return $bytes > 0 ? $bytes : PHP_INT_MAX;
    }

    /** @param array<string, mixed> $app */
    private static function takesClientEvents(array $app): bool
    {
        return in_array($app['accept_client_events_from'] ?? 'all', ['all', 'members'], true);
    }

    /**
     * Reverb lets a client send all the messages of decay_seconds at once, so all of them must fit into one second.
     *
     * @param array<string, mixed> $app
     * @return ?int null: there is no limit
     */
    private static function attempts(array $app): ?int
    {
        $limit = $app['rate_limiting'] ?? [];

        return ($limit['enabled'] ?? false) === true ? max((int) ($limit['max_attempts'] ?? 0), 1) : null;
    }
}
