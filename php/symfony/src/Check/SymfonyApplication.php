<?php

declare(strict_types=1);

namespace Pogod\Symfony\Check;

use InvalidArgumentException;
use Pogod\Check\Application;
use Pogod\Check\Backlog;
use Pogod\Check\Finding;
use Pogod\Check\FrameworkVersion;
use Pogod\Check\PrivateFiles;
use Pogod\Check\Probe;
use Pogod\Check\ProcessEnvironment;
use Pogod\Check\Scheduler;
use Pogod\Client;
use Pogod\Scheduled\RemoteScheduler;
use Pogod\Settings\Setting;
use Pogod\Symfony\Messenger\Dsn;
use Pogod\Symfony\Outbox\Stores;
use Pogod\Symfony\Scheduler\RemoteSchedules;
use Pogod\Symfony\Stamp\PriorityStamp;
use RuntimeException;
use Symfony\Component\HttpKernel\Kernel;
use Symfony\Component\HttpKernel\KernelInterface;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Stamp\TransportMessageIdStamp;
use Symfony\Component\Scheduler\ScheduleProviderInterface;
use Symfony\Contracts\Service\ServiceProviderInterface;

/** @internal */
final class SymfonyApplication implements Application
{
    public const LAST_TESTED = '8.1';

    /** @var list<string> the former transports that the caller has named */
    private array $given = [];

    /** @param ServiceProviderInterface<ScheduleProviderInterface> $schedules */
    public function __construct(
        private readonly Client $client,
        private readonly KernelInterface $kernel,
        private readonly Transports $transports,
        private readonly ?Stores $outboxes,
        private readonly ServiceProviderInterface $schedules,
    ) {
    }

    /**
     * @param list<string> $former
     *
     * @throws InvalidArgumentException
     */
    public function comingFrom(array $former): self
    {
        foreach (array_diff($former, $this->transports->names()) as $unknown) {
            throw new InvalidArgumentException("framework.messenger.transports has no transport \"$unknown\".");
        }

        $copy = clone $this;
        $copy->given = $former;

        return $copy;
    }

    /** Symfony has no one place for uploads, so nothing says that var is needed on other machines. */
    public function environment(): ProcessEnvironment
    {
        $directory = $this->kernel->getProjectDir();
        $files = new PrivateFiles("$directory/var", areShared: false);

        return new ProcessEnvironment($this->client->node(), $directory, $files, [
            'APP_ENV' => $this->kernel->getEnvironment(),
            'The digest of APP_SECRET' => ProcessEnvironment::digest((string) Setting::of(null, 'APP_SECRET')),
            'The list of transports to pogod' => urldecode(http_build_query($this->transports->queues(), '', ',')),
            'pogod.outbox' => implode(',', $this->covered()),
        ], SettingMistakes::in($this->kernel->getContainer()));
    }

    public function framework(): FrameworkVersion
    {
        return new FrameworkVersion('Symfony', Kernel::VERSION, self::LAST_TESTED);
    }

    public function restartCommand(): string
    {
        return 'php bin/console messenger:stop-workers';
    }

    public function connections(): array
    {
        $ours = array_keys($this->transports->queues());
        $findings = [];
        if ($ours === []) {
            $isSet = str_starts_with(Setting::variable('MESSENGER_TRANSPORT_DSN'), Dsn::SCHEME);
            $findings[] = Finding::problem('No transport leads to pogod.', $isSet
                ? "Add to the transports in config/packages/messenger.yaml: async: '%env(MESSENGER_TRANSPORT_DSN)%'"
                : 'Write in .env.local: MESSENGER_TRANSPORT_DSN=pogod://default');
        }

        foreach ($this->former() as $name) {
            $heir = $this->heirOf($name);
            $lineFor = static fn (string $class): string => "'$class': $heir";
            $lines = array_map($lineFor, $this->transports->routedTo($name));
            if (in_array($name, $this->transports->forFailures, true)) {
                $lines[] = "failure_transport: $heir";
            }
            if ($lines !== []) {
                $text = "Messages for \"$name\" still go to the former queue.";
                $findings[] = Finding::problem($text, 'Change in config/packages/messenger.yaml:', ...$lines);
            }
        }

        $kept = array_diff($this->transports->others(), $this->former());
        // @mago-expect analysis:invalid-argument an empty list counts as false
        $others = array_filter($kept, $this->transports->routedTo(...));
        if ($others !== []) {
            $findings[] = Finding::note('These still need their own consumers: ' . Finding::quoted($others) . '.');
        }

        return $findings ?: [Finding::ok('Messages for ' . Finding::quoted($ours) . ' go to pogod.')];
    }

    public function transactions(): array
    {
        $findings = [];
        foreach ($this->outboxes->all ?? [] as $store) {
            if (!$store->database->hasTable()) {
                $remedy = 'Run your migrations, or `php bin/console pogod:outbox --setup`.';
                $findings[] = Finding::problem("The outbox of \"$store->name\" has no table.", $remedy);
            }
        }

        $isForWork = fn (string $name): bool => !in_array($this->heirOf($name), $this->transports->forFailures, true);
        $databases = array_map($this->transports->databaseOf(...), array_filter($this->former(), $isForWork));
        $uncovered = array_unique(array_diff(array_filter($databases), $this->covered()));
        if ($uncovered !== []) {
            $findings[] = Finding::problem(
                'Doctrine kept messages in the transactions of ' . Finding::quoted($uncovered) . '.',
                'Now one is handled even after a rollback. Deploy what `pogod init --outbox` writes, so that you have:',
                'pogod: {outbox: [' . Finding::quoted([...$this->covered(), ...$uncovered]) . ']}',
            );
        }

        return $findings ?: [$this->former() === []
            ? Finding::note('No former transport is known. To compare with one, give pogod:check --from=NAME.')
            : Finding::ok('A rollback takes back the messages that it took back before.')];
    }

    public function backlog(): array
    {
        $findings = [];
        foreach ($this->former() as $name) {
            $isMovable = $this->transports->databaseOf($name) !== null;
            $backlog = new Backlog($name, "php bin/console messenger:consume $name");
            $findings[$this->transports->placeOf($name)] ??= $backlog->finding(
                fn (): array => ['its queue' => $this->transports->count($name)],
                $isMovable ? "php bin/console pogod:move $name {$this->heirOf($name)}" : null,
            );
        }

        return array_values(array_filter($findings));
    }

    public function formerFailures(): array
    {
        return (new FormerFailures($this->transports, $this->former()))->findings();
    }

    public function queues(): array
    {
        return array_values(array_unique($this->queuesForWork()));
    }

    public function pushProbe(string $queue, string $probe): string
    {
        foreach ($this->outboxes->all ?? [] as $store) {
            $store->takeOver();
        }

        $transport = $this->transports->get((string) array_search($queue, $this->queuesForWork(), true));
        $sent = $transport->send(new Envelope(new ProbeMessage($probe), [new PriorityStamp(Probe::PRIORITY)]));

        return $sent->last(TransportMessageIdStamp::class)?->getId()
            ?? throw new RuntimeException("The queue \"$queue\" has not accepted it.");
    }

    public function schedulers(): array
    {
        $hasTasks = fn (string $name): bool
            => $this->schedules->get($name)->getSchedule()->getRecurringMessages() !== [];
        $names = array_values(array_filter(array_keys($this->schedules->getProvidedServices()), $hasTasks));

        return array_map(static fn (string $name): Scheduler => new Scheduler(
            "scheduler_$name",
            '/ messenger:consume\b.* (scheduler_' . preg_quote($name, '/') . '|--all)(?![\w-])/',
            RemoteScheduler::scheduleOf(RemoteSchedules::application() . "-$name"),
            [
                'Otherwise add the [[schedule]] of `pogod help docs/symfony-scheduler.md` to pogod.toml, with:',
                'command = "exec php bin/console pogod:schedule"',
            ],
        ), $names);
    }

    /** @return list<string> those that are given or named as old, and all that keep their messages in the same place */
    private function former(): array
    {
        $others = $this->transports->others();
        $isNamed = fn (string $name): bool => in_array($name, $this->given, true)
            || str_ends_with($name, Transports::OLD);
        $named = array_filter($others, $isNamed);

        $places = array_map($this->transports->placeOf(...), $named);
        $isBeside = fn (string $name): bool => in_array($this->transports->placeOf($name), $places, true);

        return $named === [] ? [] : array_values(array_unique([...$named, ...array_filter($others, $isBeside)]));
    }

    /** The transport of pogod that takes the place of a former one. */
    private function heirOf(string $former): string
    {
        $name = Transports::withoutOld($former);

        return isset($this->transports->queues()[$name]) ? $name : 'A_TRANSPORT_OF_POGOD';
    }

    /** @return array<array-key, string> by transport; nobody consumes a failure transport */
    private function queuesForWork(): array
    {
        return array_diff_key($this->transports->queues(), array_flip($this->transports->forFailures));
    }

    /** @return list<string> the connections that have an outbox */
    private function covered(): array
    {
        return array_column($this->outboxes->all ?? [], 'name');
    }
}
