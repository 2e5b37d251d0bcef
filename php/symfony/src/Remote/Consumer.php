<?php

declare(strict_types=1);

namespace Pogod\Symfony\Remote;

use Pogod\Client;
use Pogod\Remote\Alarm;
use Pogod\Remote\Loop;
use Pogod\Remote\OpenAttempts;
use Pogod\Symfony\Messenger\Deliveries;
use Pogod\Symfony\Messenger\Dsn;
use Pogod\Symfony\Messenger\TransportFactory;
use Psr\Log\LoggerInterface;
use ReflectionProperty;
use Symfony\Component\Console\Event\ConsoleCommandEvent;
use Symfony\Component\Console\Style\SymfonyStyle;
use Symfony\Component\ErrorHandler\ErrorHandler;
use Symfony\Component\EventDispatcher\EventDispatcherInterface;
use Symfony\Component\EventDispatcher\EventSubscriberInterface;
use Symfony\Component\Messenger\Event\WorkerRunningEvent;
use Symfony\Component\Messenger\Event\WorkerStartedEvent;
use Symfony\Component\Messenger\Event\WorkerStoppedEvent;
use Symfony\Component\Messenger\Worker;

/**
 * Lets messenger:consume wait for jobs if one of its transports is pogod's, and makes a remote worker of it if its
 * client uses HTTP. Other commands, such as messenger:failed:retry, take jobs too, but wait neither for a job nor for a
 * node.
 *
 * @internal
 */
final class Consumer implements EventSubscriberInterface
{
    private const RESERVED_BYTES = 4_000_000;

    private ?Worker $worker = null;
    private Idling $idling;
    private Timeouts $timeouts;
    private RestartWatch $restart;

    /** @param mixed $workAhead see ReservingSource */
    public function __construct(
        private readonly CommandListener $commands,
        private readonly Client $client,
        private readonly TransportFactory $transports,
        private readonly Deliveries $deliveries,
        private readonly EventDispatcherInterface $events,
        private readonly LoggerInterface $logger,
        private readonly mixed $workAhead,
    ) {
    }

    public static function getSubscribedEvents(): array
    {
        // The next job must not wait for other listeners before it goes back.
        return [WorkerStartedEvent::class => 'start', WorkerStoppedEvent::class => ['stop', 1024]];
    }

    public function start(WorkerStartedEvent $event): void
    {
        $command = $this->commands->take();
        $transports = $this->transports->dsnsOf($event->getWorker()->getMetadata());
        if ($command === null || array_filter($transports) === [] || $this->deliveries->isHosted()) {
            return;
        }

        $worker = $this->worker = $event->getWorker();
        $queues = array_values(array_unique(array_column($transports, 'queue')));
        $isRemote = $this->client->node()->isRemote;
        $source = $isRemote
            ? $this->startRemote($command, $transports, $queues)
            : $this->deliveries->ownSource($this->workAhead);

        $limit = (float) ($command->getInput()->getOption('time-limit') ?? INF);
        $this->idling = new Idling($worker, $source, $this->deliveries, $transports, $limit, $this->isStopping(...));
        $this->deliveries->takeFrom($this->idling, $queues, $isRemote ? $this->timeouts->resume(...) : null);
        $this->events->addListener(WorkerRunningEvent::class, [$this->idling, 'block'], -4096);
    }

    public function afterRound(WorkerRunningEvent $event): void
    {
        if ($event->getWorker() !== $this->worker) {
            return;
        }

        OpenAttempts::endHandler();
        if ($this->restart->hasChanged()) {
            $this->worker->stop();
        }
    }

    public function stop(WorkerStoppedEvent $event): void
    {
        if ($event->getWorker() !== $this->worker) {
            return;
        }

        $this->events->removeListener(WorkerRunningEvent::class, [$this->idling, 'block']);
        if ($this->client->node()->isRemote) {
            $this->stopRemote();
        }
        $this->deliveries->takeFrom(null);
        $this->worker = null;
    }

    /**
     * @param list<Dsn|null> $transports
     * @param list<string>   $queues
     */
    private function startRemote(ConsoleCommandEvent $command, array $transports, array $queues): Polling
    {
        $this->timeouts = new Timeouts($this->logger);
        $poller = $this->client->node()->poller();
        $poller->giveUpWhen($this->isStopping(...));
        $polling = new Polling($poller, $transports, $this->timeouts, $this->logger);
        $poller->enter(new Loop(
            $queues,
            $this->isStopping(...),
            hasOtherWork: in_array(null, $transports, true),
            hasSpareTry: $polling->hasSpareTry(...),
        ));

        $this->restart = new RestartWatch($this->client->node());
        $this->events->addListener(WorkerRunningEvent::class, [$this, 'afterRound']);

        // A process has one alarm. With --keepalive it is Symfony's, and a handler has no time-out.
        if (!$command->getInput()->hasParameterOption('--keepalive')) {
            $this->events->addSubscriber($this->timeouts);
        }

        // php-fpm's image stops a container with this signal, which Symfony 6.4 does not handle.
        if (Alarm::isAvailable() && pcntl_signal_get_handler(SIGQUIT) === SIG_DFL) {
            pcntl_signal(SIGQUIT, fn () => $this->worker?->stop());
        }

        // As in a [[worker]], the job then keeps PHP's error as its reason.
        OpenAttempts::$causeAtExit = 'crashed';
        self::reserveMemory();

        $warning = Alarm::warning();
        if ($warning !== null) {
            (new SymfonyStyle($command->getInput(), $command->getOutput()))->getErrorStyle()->warning($warning);
        }

        return $polling;
    }

    private function stopRemote(): void
    {
        $this->events->removeListener(WorkerRunningEvent::class, [$this, 'afterRound']);
        $this->events->removeSubscriber($this->timeouts);
        $this->timeouts->suspend();

        $this->client->node()->poller()->leave();
        OpenAttempts::$causeAtExit = 'abandoned';
    }

    /** A signal that comes just before a wait does not end that wait. Messenger has no getter for its effect. */
    private function isStopping(): bool
    {
        // @mago-expect analysis:non-existent-property call() binds the closure to another object
        return $this->worker !== null && (fn (): bool => $this->shouldStop ?? false)->call($this->worker);
    }

    /**
     * Symfony reports a fatal error before the job is released, and keeps only 32 KB for that. If its report ran out of
     * memory, PHP would skip the release.
     */
    private static function reserveMemory(): void
    {
        if (!property_exists(ErrorHandler::class, 'reservedMemory')) {
            return;
        }

        $reserve = new ReflectionProperty(ErrorHandler::class, 'reservedMemory');
        if ($reserve->getValue() !== null) { // null: the handler is not registered
            $reserve->setValue(null, str_repeat(' ', self::RESERVED_BYTES));
        }
    }
}
