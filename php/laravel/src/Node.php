<?php

declare(strict_types=1);

namespace Pogod\Laravel;

use Generator;
use Pogod\Answers\Answer;
use Pogod\Attempts\Delivery;
use Pogod\Client;
use Pogod\Node\CheckedStore;
use Pogod\Node\Gateway;
use Pogod\Pushes\NodeSender;
use Pogod\Pushes\Push;
use Pogod\Scheduled\RemoteScheduler;
use Pogod\Scopes\Scopes;
use Pogod\Settings\Parse;

/**
 * The application's node. Every refusal that it checks becomes a PogodException.
 *
 * For calls over HTTP, services.pogod has the client's url, token, token_file, authority and timeout. Files are
 * relative to the application.
 *
 * @internal
 */
final class Node
{
    /** The most jobs in a page of a list. */
    private const PAGE = 50;

    /** @var array{mixed, Client}|null the last one, with the settings that it was made of */
    private static ?array $client = null;

    /** @return array<string, string|null> what the environment says, for the configuration: config:cache hides .env */
    public static function settings(): array
    {
        $scheduler = env('POGOD_SCHEDULER');

        return [
            'url' => env('POGOD_URL'),
            'token' => env('POGOD_TOKEN'),
            'token_file' => env('POGOD_TOKEN_FILE'),
            'authority' => env('POGOD_ADMIN_CA'),
            'simple_http' => env('POGOD_SIMPLE_HTTP'),
            // What a remote worker calls its release. If it is not set, that is the application's real directory.
            'release' => env('POGOD_RELEASE'),
            // The name under which a scheduler that you run yourself reports its tasks. If it is not set, it is made of
            // `APP_NAME` and `APP_ENV`. A switch that is off, such as `off`, stops the reports.
            'scheduler' => Parse::bool($scheduler) === false ? RemoteScheduler::OFF : $scheduler,
        ];
    }

    public static function client(): Client
    {
        // The scheduler asks before the application has booted.
        $settings = app()->bound('config') ? [config('services.pogod'), base_path()] : null;
        if (self::$client === null || self::$client[0] !== $settings) {
            self::$client = [$settings, $settings === null ? new Client() : self::newClient()];
        }

        return self::$client[1];
    }

    public static function gateway(): Gateway
    {
        return self::client()->node();
    }

    /** Whether a worker polls over HTTP. It makes no client, so a mistake in the settings does not show yet. */
    public static function isRemote(): bool
    {
        $url = app()->bound('config') ? config('services.pogod.url') : null;

        return Gateway::isRemote(is_string($url) ? $url : null);
    }

    public static function sender(): NodeSender
    {
        return new NodeSender(self::gateway());
    }

    public static function store(): CheckedStore
    {
        return new CheckedStore(self::gateway(), PogodException::class);
    }

    /**
     * @param string $what completes "pogod could not ..."
     *
     * @return array<string, mixed>
     */
    public static function expect(string $what, Answer $answer): array
    {
        return $answer->expect($what, PogodException::class);
    }

    public static function refusal(Push $push, Answer $answer): PogodException
    {
        return $push->explain($answer)->toException("push to [$push->queue]", PogodException::class);
    }

    public static function refusalOfOutcome(Delivery $delivery, Answer $answer): PogodException
    {
        $last = $answer->says('owed') ? " The last answer: $answer->message" : '';

        return new PogodException(
            "pogod did not take the outcome of job $delivery->job of [$delivery->queue], code $answer->code: "
            . 'its time was up, its node was lost, or the cluster did not answer in time. '
            . "The outcome may still take effect, or the job may be delivered again.$last",
            $answer->code,
        );
    }

    /** @return list<array<string, mixed>> the figures of one queue, or of all */
    public static function status(?string $queue = null): array
    {
        Scopes::flush();

        return self::gateway()->figures($queue, PogodException::class);
    }

    /** It leaves held jobs alone. Within a transaction, they could not become rows if the node is away. */
    public static function answers(string $queue): bool
    {
        return rescue(fn () => (bool) self::gateway()->figures($queue, PogodException::class), false, report: false);
    }

    /** @return Generator<array> the jobs of a state */
    public static function jobs(string $queue, string $state): Generator
    {
        foreach (self::gateway()->pages($queue, $state, self::PAGE) as $page) {
            foreach ($page->expect("list the $state jobs of [$queue]", PogodException::class)['jobs'] as $job) {
                yield $job;
            }
        }
    }

    private static function newClient(): Client
    {
        $config = config('services.pogod');
        // A duration: how long a call over HTTP may take at each address.
        $timeout = $config['timeout'] ?? 30;

        return new Client(
            $config['url'] ?? null,
            $config['token'] ?? null,
            self::path($config['token_file'] ?? null),
            self::path($config['authority'] ?? null),
            base_path(),
            Parse::seconds($timeout) ?? 30.0,
        );
    }

    /** Pages and commands have different working directories. */
    private static function path(?string $file): ?string
    {
        return !$file || preg_match('~^([a-z]:)?[/\\\\]~i', $file) ? $file : base_path($file);
    }
}
