<?php

declare(strict_types=1);

namespace Pogod\Symfony\Tests\Assumptions;

use Doctrine\ORM\UnitOfWork;
use Pogod\Symfony as Bundle;
use Pogod\Tests\Assumptions\Assumption;
use Pogod\Tests\Assumptions\Fact;
use Symfony\Bridge\Doctrine\Messenger\DoctrineTransactionMiddleware;
use Symfony\Component\ErrorHandler\ErrorHandler;
use Symfony\Component\HttpKernel\Log\Logger;
use Symfony\Component\Lock;
use Symfony\Component\Messenger;
use Symfony\Component\Messenger\Bridge\Doctrine\Transport as Doctrine;
use Symfony\Component\Messenger\Event;
use Symfony\Component\Messenger\EventListener as Listener;
use Symfony\Component\Messenger\Middleware;
use Symfony\Component\RateLimiter\RateLimiterFactory;
use Symfony\Component\Scheduler;

/** What the bundle relies on, and Symfony or Doctrine does not promise. facts.txt has the versions that were read. */
final class SymfonyAssumptions
{
    /** @return list<Assumption> */
    public static function all(Wiring $wiring): array
    {
        return [...self::ofBuses($wiring), ...self::ofWorkers($wiring), ...self::ofOthers($wiring)];
    }

    /** @return list<Assumption> */
    private static function ofBuses(Wiring $wiring): array
    {
        return [
            new Assumption(
                'no default middleware but "chain", "inbox" and the deduplication acts when the handlers return',
                [Bundle\Steps\BusesPass::class, Bundle\Outbox\AfterBus\AfterBusPass::class],
                [$wiring->middleware()],
            ),
            new Assumption(
                'handlers are asked for one by one, and their exceptions are kept by name',
                [Bundle\Steps\HandlerSteps::class, Bundle\Reports\HandlerReport::class],
                [Fact::body(Middleware\HandleMessageMiddleware::class, 'handle')],
            ),
            new Assumption(
                '"chain" reads the ChainStamp of the returned envelope',
                [Bundle\Steps\HandlersMiddleware::class, Bundle\Steps\ChainMiddleware::class],
                [Fact::body(Middleware\ChainMiddleware::class, 'handle')],
            ),
            new Assumption(
                'an exception undoes the record of "inbox", whose first argument has the inboxes by transport',
                [Bundle\Steps\InboxMiddleware::class, Bundle\Messenger\Inboxes::class],
                [
                    Fact::body(Middleware\InboxMiddleware::class, 'handle'),
                    Fact::parameters(Middleware\InboxMiddleware::class, '__construct'),
                ],
            ),
            new Assumption(
                'the lock of a DeduplicateStamp is released only for a returned envelope with a ReceivedStamp',
                [Bundle\Steps\HandlersMiddleware::class, Bundle\Messenger\Deduplication::class],
                [
                    Fact::body(Middleware\DeduplicateMiddleware::class, 'handle'),
                    $wiring->arguments('messenger.middleware.deduplicate_middleware'),
                ],
            ),
            new Assumption(
                'doctrine_transaction flushes and commits when the handlers return, and delayed messages go after that',
                [Bundle\Outbox\AfterBus\Holding::class, Bundle\Steps\HandlersMiddleware::class],
                [
                    Fact::body(DoctrineTransactionMiddleware::class, 'handleForManager'),
                    Fact::body(Middleware\DispatchAfterCurrentBusMiddleware::class, 'handle'),
                ],
            ),
            new Assumption(
                'a message that is decoded late keeps the stamps of the exception that stood for it',
                [Bundle\Steps\FailedJobs::class, Bundle\Steps\JobMiddleware::class],
                [Fact::body(Middleware\DecodeFailedMessageMiddleware::class, 'handle')],
            ),
            new Assumption(
                'a batch sender needs only sendBatch(), and reports envelopes and exceptions by their keys',
                [Bundle\Messenger\BatchTransport::class],
                [
                    Fact::methods(Messenger\Transport\Sender\BatchSenderInterface::class),
                    Fact::parameters(Messenger\Exception\BatchSendFailedException::class, '__construct'),
                ],
            ),
            new Assumption(
                "PHP's serializer writes serialize() with slashes",
                [Bundle\Messenger\Payload::class],
                [Fact::body(Messenger\Transport\Serialization\PhpSerializer::class, 'encode')],
            ),
            new Assumption(
                'the definitions have the DSN, the options, the routing, the failure senders and the limiters',
                [Bundle\Messenger\TransportsPass::class],
                array_map($wiring->arguments(...), [
                    'messenger.transport.async',
                    'messenger.senders_locator',
                    'messenger.failure.send_failed_message_to_failure_transport_listener',
                    'messenger.rate_limiter_locator',
                ]),
            ),
        ];
    }

    /** @return list<Assumption> */
    private static function ofWorkers(Wiring $wiring): array
    {
        return [
            new Assumption(
                'a worker asks each transport in each round, handles one message at a time, and flushes when idle',
                [Bundle\Messenger\Deliveries::class, Bundle\Messenger\Loop::class, Bundle\Remote\Idling::class],
                [
                    Fact::body(Messenger\Worker::class, 'run'),
                    Fact::body(Messenger\Worker::class, 'flush'),
                    Fact::body(Messenger\Handler\BatchHandlerTrait::class, 'flush'),
                    Fact::parameters(Messenger\Handler\BatchHandlerTrait::class, 'getIdleTimeout'),
                ],
            ),
            new Assumption(
                'a failure fires its event, whose listeners send the retry or the copy, and is then acked or rejected',
                [Bundle\Messenger\Transport::class, Bundle\Messenger\Failures::class],
                [
                    Fact::body(Messenger\Worker::class, 'handleMessage'),
                    Fact::body(Messenger\Worker::class, 'ack'),
                    Fact::body(Listener\SendFailedMessageForRetryListener::class, 'onMessageFailed'),
                    Fact::body(Listener\SendFailedMessageToFailureTransportListener::class, 'onMessageFailed'),
                ],
            ),
            new Assumption(
                "a retry is decided at 100, a copy is sent at -100, and Symfony's listeners stay within 4095 of 0",
                [Bundle\Messenger\Failures::class, Bundle\Steps\FailureListener::class],
                array_map($wiring->listeners(...), [
                    Event\WorkerStartedEvent::class,
                    Event\WorkerMessageReceivedEvent::class,
                    Event\WorkerMessageHandledEvent::class,
                    Event\WorkerMessageFailedEvent::class,
                    Event\WorkerRunningEvent::class,
                    Event\WorkerStoppedEvent::class,
                ]),
            ),
            new Assumption(
                'a worker waits for its limiter by reserve(), and asks the factory only for create()',
                [Bundle\Messenger\Limiter::class, Bundle\Messenger\LimiterFactory::class],
                [Fact::body(Messenger\Worker::class, 'rateLimit'), Fact::methods(RateLimiterFactory::class)],
            ),
            new Assumption(
                'no other option changes how a worker takes, handles or keeps a message',
                [Bundle\Worker::class, Bundle\Remote\Consumer::class, Bundle\Messenger\WorkerCheck::class],
                [$wiring->options('messenger:consume')],
            ),
            new Assumption(
                'a restart is one time in the cache, for all workers',
                [Bundle\Messenger\RestartSignal::class, Bundle\Messenger\Loop::class],
                [
                    $wiring->options('messenger:stop-workers'),
                    Fact::body(Listener\StopWorkerOnRestartSignalListener::class, 'shouldRestart'),
                ],
            ),
            new Assumption(
                'a failed message is retried by a worker, and removed by reject()',
                [Bundle\Messenger\RetryGuard::class, Bundle\Steps\FailedJobs::class],
                [$wiring->options('messenger:failed:retry'), $wiring->options('messenger:failed:remove')],
            ),
            new Assumption(
                'an idle worker sleeps through its private clock, which can be replaced',
                [Bundle\Remote\WorkerClock::class],
                [Fact::property(Messenger\Worker::class, 'clock')],
            ),
            new Assumption(
                'these private members say that a worker stops, and hold the memory for a fatal error',
                [Bundle\Remote\Consumer::class],
                [
                    Fact::property(Messenger\Worker::class, 'shouldStop'),
                    Fact::property(ErrorHandler::class, 'reservedMemory'),
                ],
            ),
        ];
    }

    /** @return list<Assumption> */
    private static function ofOthers(Wiring $wiring): array
    {
        $ofUnit = static fn (string $name): Fact => Fact::property(UnitOfWork::class, $name);

        return [
            new Assumption(
                "the bundle's generator gives the same messages as Symfony's, for all that a schedule can ask",
                [Bundle\Scheduler\Messages::class, Bundle\Scheduler\Progress::class],
                [
                    Fact::body(Scheduler\Generator\MessageGenerator::class, 'getMessages'),
                    Fact::body(Scheduler\Generator\MessageGenerator::class, 'heap'),
                    Fact::methods(Scheduler\Schedule::class),
                ],
            ),
            new Assumption(
                "the factory's arguments after the clock are the transport's after the generator",
                [Bundle\Scheduler\Run::class, Bundle\Scheduler\RunPass::class],
                [
                    $wiring->arguments('scheduler.messenger_transport_factory'),
                    Fact::body(Scheduler\Messenger\SchedulerTransportFactory::class, 'createTransport'),
                    Fact::parameters(Scheduler\Messenger\SchedulerTransport::class, '__construct'),
                ],
            ),
            new Assumption(
                'a store is made of its DSN, and a limiter gets lock.factory as its third argument',
                [Bundle\Lock\StoreFactory::class, Bundle\RateLimiter\LocksPass::class, Bundle\RateLimiter\Locks::class],
                [
                    Fact::parameters(Lock\Store\StoreFactory::class, 'createStore'),
                    Fact::methods(Lock\LockFactory::class),
                    $wiring->arguments('limiter.hourly'),
                ],
            ),
            new Assumption(
                "Doctrine's transport has its connection in these members, and writes and finds its rows so",
                [Bundle\Move\MessagesTable::class],
                [
                    Fact::property(Doctrine\DoctrineTransport::class, 'connection'),
                    Fact::property(Doctrine\Connection::class, 'driverConnection'),
                    Fact::body(Doctrine\Connection::class, 'send'),
                    Fact::body(Doctrine\Connection::class, 'createAvailableMessagesQueryBuilder'),
                ],
            ),
            new Assumption(
                'these private members have what a flush would write',
                [Bundle\Transactions\EntityUndo::class, Bundle\Transactions\Managed::class],
                array_map($ofUnit, [
                    'orphanRemovals',
                    'collectionDeletions',
                    'collectionUpdates',
                    'visitedCollections',
                    'originalEntityData',
                    'entityUpdates',
                    'entityChangeSets',
                    'extraUpdates',
                ]),
            ),
            new Assumption(
                "a backtrace has one of these methods while Doctrine's listeners run",
                [Bundle\Outbox\Stores::class],
                array_map(fn ($name) => Fact::parameters(UnitOfWork::class, $name), ['persist', 'remove', 'commit']),
            ),
            new Assumption(
                'the logger writes to error_log() what reaches its level, unless it has a stream',
                [Bundle\Logs\FallbackLogger::class],
                [
                    Fact::body(Logger::class, 'log'),
                    Fact::property(Logger::class, 'handle'),
                    Fact::property(Logger::class, 'minLevelIndex'),
                ],
            ),
        ];
    }
}
