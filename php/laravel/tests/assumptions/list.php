<?php

// All that the package relies on, and that Laravel does not promise. known.txt has the facts of the versions that were
// read. If a fact has changed, read the new code, mend what no longer holds, and run check.php with UPDATE_GOLDEN=1.

declare(strict_types=1);

namespace Illuminate;

use Pogod\Tests\Assumptions\Assumption;
use Pogod\Tests\Assumptions\Fact;
use Pogod\Tests\Floors\References;
use ReflectionClass;
use ReflectionMethod;

$bodies = static fn (string $class, string ...$names) => array_map(fn ($name) => Fact::body($class, $name), $names);

$options = static fn (string $name, string $class) => Fact::options($name, static function () use ($class): object {
    $command = (new ReflectionClass($class))->newInstanceWithoutConstructor();
    (new ReflectionMethod(Console\Command::class, '__construct'))->invoke($command);

    return $command;
});

// A class whose parent has changed may not load, so these are read from the source.
$sourceOf = static fn (string $class) => file_get_contents(__DIR__ . '/../../src/' . strtr($class, '\\', '/') . '.php');
$laravelParent = static function (string $source) use (&$laravelParent, $sourceOf): ?string {
    $parent = preg_match('/^(?:final )?class \w+ extends (\w+)/m', $source, $found) ? $found[1] : '-';
    $class = preg_match("/^use (\\S*\\\\$parent(?=;)|\\S*(?= as $parent;))/m", $source, $found) ? $found[1] : '';

    return match (true) {
        str_starts_with($class, 'Illuminate') => $class,
        str_starts_with($class, 'Pogod\Laravel') => $laravelParent($sourceOf(substr($class, strlen('Pogod\Laravel')))),
        default => null,
    };
};
$overrides = [];
foreach (array_keys(References::in(__DIR__ . '/../../src', 'Pogod\Laravel')->named) as $class) {
    $source = $sourceOf($class);
    if ($parent = $laravelParent($source)) {
        preg_match_all('/^    (?:public|protected) function (\w+)/m', $source, $methods);
        $facts = array_map(fn (string $name) => Fact::parameters($parent, $name), $methods[1]);
        $overrides[] = new Assumption('its methods fit those of its parent', [$class], $facts);
    }
}

return [
    ...$overrides,

    // ---- Members that are not public ----
    new Assumption('these members exist, and hold what their names say', ['Framework/Internals'], [
        Fact::property(Foundation\Bus\PendingDispatch::class, 'job'),
        Fact::property(Foundation\Bus\PendingDispatch::class, 'afterResponse'),
        Fact::property(Broadcasting\PendingBroadcast::class, 'event'),
        Fact::property(Bus\Dispatcher::class, 'pipes'),
        Fact::property(Bus\Dispatcher::class, 'pipeline'),
        Fact::parameters(Support\Testing\Fakes\BusFake::class, 'shouldFakeJob'),
        Fact::parameters(Support\Testing\Fakes\QueueFake::class, 'shouldFakeJob'),
        Fact::property(Queue\QueueManager::class, 'connections'),
        Fact::property(Queue\Console\WorkCommand::class, 'worker'),
        Fact::property(Queue\Middleware\ThrottlesExceptions::class, 'limiter'),
        Fact::parameters(Bus\UniqueLock::class, 'getKey'),
        Fact::property(Cache\CacheManager::class, 'stores'),
        Fact::property(Cache\DatabaseLock::class, 'connection'),
        Fact::property(Cache\FileLock::class, 'store'),
        Fact::property(Cache\FileLock::class, 'name'),
        Fact::parameters(Cache\Lock::class, 'getCurrentOwner'),
        Fact::property(Cache\Lock::class, 'owner'),
        Fact::property(Auth\AuthManager::class, 'guards'),
        Fact::property(Console\Scheduling\CallbackEvent::class, 'callback'),
        Fact::property(Console\Scheduling\Event::class, 'afterCallbacks'),
        Fact::property(Support\Sleep::class, 'fake'),
    ]),
    new Assumption('the file of a lock has the time of its end, and then its owner', ['Framework/Internals'], [
        ...$bodies(Cache\FileStore::class, 'add', 'path'),
    ]),

    // ---- Macros ----
    new Assumption('the cache passes lock() to a macro, and DB passes transaction()', ['Framework/Macros'], [
        ...$bodies(Cache\Repository::class, '__call', 'lock'),
        ...$bodies(Database\DatabaseManager::class, '__call', 'transaction'),
    ]),

    // ---- The call stack ----
    new Assumption('a job runs within fire(), and its failed() within failed()', ['Framework/Caller'], [
        ...$bodies(Queue\Jobs\Job::class, 'fire', 'failed'),
    ]),
    new Assumption('the loop of a worker and its jobs get the options as their third argument', ['Framework/Caller'], [
        ...$bodies(Queue\Worker::class, 'daemon', 'runNextJob', 'process'),
    ]),
    new Assumption('a unique lock is taken a few calls below its dispatch, with the job first', ['Framework/Caller'], [
        ...$bodies(Bus\UniqueLock::class, 'acquire'),
        ...$bodies(Foundation\Bus\PendingDispatch::class, 'shouldDispatch'),
    ]),
    new Assumption('these methods are on the stack while they do what their names say', ['Framework/Caller'], [
        ...$bodies(Bus\Queueable::class, 'dispatchNextJobInChain'),
        ...$bodies(Database\DatabaseTransactionRecord::class, 'executeCallbacks'),
        ...$bodies(Console\Scheduling\ScheduleRunCommand::class, 'runSingleServerEvent'),
    ]),
    new Assumption(
        'RateLimited asks and hits from handleJob(), whose third argument has the limits',
        ['Framework/LimiterCaller', 'Cache/SplitLimiter'],
        [
            ...$bodies(Queue\Middleware\RateLimited::class, 'handleJob'),
            ...$bodies(Queue\Middleware\ThrottlesExceptions::class, 'handle'),
            Fact::methods(Cache\RateLimiter::class),
        ],
    ),

    // ---- Keys ----
    new Assumption('values and locks have these keys, and no others are shared', ['Framework/CacheKeys'], [
        ...$bodies(Queue\QueueManager::class, 'isPaused', 'getPausedQueues'),
        ...$bodies(Queue\Worker::class, 'getTimestampOfLastQueueRestart', 'markJobAsFailedIfWillExceedMaxExceptions'),
        ...$bodies(Queue\Worker::class, 'markJobAsFailedIfAlreadyExceedsMaxExceptions'),
        ...$bodies(Bus\UniqueLock::class, 'getKey'),
        ...$bodies(Bus\DebounceLock::class, 'acquire', 'release', 'getKey'),
        ...$bodies(Queue\Middleware\WithoutOverlapping::class, 'handle', 'getLockKey'),
    ]),
    new Assumption('a unique job notes its lock under three keys of its Context', ['Unique/InheritedLock'], [
        ...$bodies(Foundation\Queue\InteractsWithUniqueJobs::class, 'addUniqueJobInformationToContext'),
    ]),

    // ---- The worker ----
    new Assumption(
        'the worker sets its handlers by pcntl_signal() without a namespace, and ends a time-out with kill()',
        ['Framework/SignalHandlers', 'Queue/Worker'],
        $bodies(Queue\Worker::class, 'registerTimeoutHandler', 'listenForSignals', 'kill', 'stop'),
    ),
    new Assumption(
        'a round of the loop asks, pops each queue in turn, and then runs a job or sleeps',
        ['Queue/Worker', 'Queue/Offers', 'Queue/WaitingWorker', 'Remote/RemoteWorker'],
        $bodies(Queue\Worker::class, 'daemon', 'runNextJob', 'getNextJob', 'process', 'handleJobException'),
    ),
    new Assumption('the workers heed each setting of queue:work, or say that they cannot', ['Settings/Settings'], [
        Fact::staticProperties(Queue\Worker::class),
        Fact::parameters(Queue\WorkerOptions::class, '__construct'),
        ...$bodies(Queue\Worker::class, 'memoryExceeded', 'markJobAsFailedIfAlreadyExceedsMaxAttempts'),
        ...$bodies(Queue\Console\WorkCommand::class, 'gatherWorkerOptions', 'logFailedJob'),
        $options('queue:work', Queue\Console\WorkCommand::class),
        $options('queue:listen', Queue\Console\ListenCommand::class),
    ]),
    new Assumption(
        'a job is deleted after its chain and its batch, and by fail() before its failed()',
        ['Queue/PogodJob', 'Queue/JobHandler'],
        [
            ...$bodies(Queue\Jobs\Job::class, 'fail'),
            ...$bodies(Queue\CallQueuedHandler::class, 'call', 'dispatchThroughMiddleware', 'failed'),
            Fact::methods(Queue\Jobs\DatabaseJob::class),
        ],
    ),

    // ---- Copies ----
    new Assumption(
        'a push raises these events, and waits for a commit in this way',
        ['Queue/PogodQueue', 'Dispatch/Router'],
        [
            ...$bodies(Queue\Queue::class, 'enqueueUsing', 'shouldDispatchAfterCommit', 'resolveQueue'),
            ...$bodies(Queue\Queue::class, 'registerRollbackCallbacksForJobsThatDispatchAfterCommit'),
            Fact::parameters(Queue\Queue::class, 'raiseJobQueueingEvent'),
            Fact::parameters(Queue\Queue::class, 'raiseJobQueuedEvent'),
        ],
    ),
    new Assumption('a bulk takes the delay of each job, and a batch counts it first', ['Queue/PushesInBulk'], [
        ...$bodies(Queue\DatabaseQueue::class, 'bulk'),
        ...$bodies(Bus\Batch::class, 'add'),
    ]),
    new Assumption('a payload has these members', ['Payload/Options', 'Payload/RawPayload'], [
        ...$bodies(Queue\Queue::class, 'createObjectPayload'),
        ...$bodies(Queue\CallQueuedHandler::class, 'getCommand'),
    ]),
    new Assumption('a job names its group as it does for SQS', ['Payload/Group'], [
        ...$bodies(Queue\SqsQueue::class, 'getQueueableOptions'),
    ]),
    new Assumption('the bus asks for the connection before it pushes', ['Payload/Destination'], [
        ...$bodies(Bus\Dispatcher::class, 'dispatchToQueue'),
    ]),
    new Assumption('a unique lock is freed by the owner in its job, and only at these times', ['Unique/DispatchLock'], [
        ...$bodies(Bus\UniqueLock::class, 'release'),
        ...$bodies(Foundation\Bus\PendingDispatch::class, '__destruct'),
    ]),
    new Assumption(
        'the records of transactions come and go in this order',
        ['Transactions/Databases', 'Transactions/OpenTransactions', 'Outbox/OutboxConnection'],
        [
            ...$bodies(Database\DatabaseTransactionsManager::class, 'begin', 'commit', 'rollback', 'addCallback'),
            ...$bodies(Database\Connection::class, 'transaction', 'commit'),
        ],
    ),
    new Assumption(
        'queue:retry finds, retries and forgets, and gives a job new attempts and a new deadline',
        ['Queue/RetryCommand', 'Queue/Retry', 'Queue/VanishedJobs'],
        [
            ...$bodies(Queue\Console\RetryCommand::class, 'handle', 'retryJob', 'resetAttempts', 'refreshRetryUntil'),
            $options('queue:retry', Queue\Console\RetryCommand::class),
        ],
    ),
    new Assumption('queue:restart only stores the time', ['Queue/RestartCommand'], [
        ...$bodies(Queue\Console\RestartCommand::class, 'handle'),
        $options('queue:restart', Queue\Console\RestartCommand::class),
    ]),
    new Assumption('a lock waits in this way', ['Cache/PogodLock'], [
        ...$bodies(Cache\Lock::class, 'block'),
        Fact::methods(Cache\DatabaseLock::class),
    ]),
    new Assumption('the scheduler takes its mutexes in this way', ['Schedule/WatchedMutex', 'Cache/SchedulingMutex'], [
        ...$bodies(Console\Scheduling\CacheEventMutex::class, 'create', 'exists', 'forget'),
        ...$bodies(Console\Scheduling\CacheSchedulingMutex::class, 'create', 'exists'),
    ]),
    new Assumption('schedule:run raises its events in this order', ['Schedule/TaskReports'], [
        ...$bodies(Console\Scheduling\ScheduleRunCommand::class, 'handle', 'runEvent'),
        $options('schedule:run', Console\Scheduling\ScheduleRunCommand::class),
    ]),
    new Assumption('the other queues store their jobs in this way', ['Move/RedisScripts', 'Move/JobsTable'], [
        ...$bodies(Queue\LuaScripts::class, 'push', 'pop', 'release', 'migrateExpiredJobs'),
        ...$bodies(Queue\DatabaseQueue::class, 'buildDatabaseRecord'),
    ]),

    // ---- What pogod stands in for. Commands pass more to these classes than their interfaces say. ----
    new Assumption(
        'each call and each argument of a provider of failed jobs is heeded',
        ['Queue/FailedJobs', 'Framework/Arguments'],
        [
            Fact::methods(Queue\Failed\DatabaseUuidFailedJobProvider::class),
            $options('queue:failed', Queue\Console\ListFailedCommand::class),
            $options('queue:flush', Queue\Console\FlushFailedCommand::class),
            $options('queue:forget', Queue\Console\ForgetFailedCommand::class),
            $options('queue:prune-failed', Queue\Console\PruneFailedJobsCommand::class),
        ],
    ),
    new Assumption('each call and each argument of a connection is heeded', ['Queue/PogodQueue', 'Queue/Pauses'], [
        Fact::methods(Queue\DatabaseQueue::class),
        $options('queue:clear', Queue\Console\ClearCommand::class),
        $options('queue:pause', Queue\Console\PauseCommand::class),
        $options('queue:resume', Queue\Console\ResumeCommand::class),
    ]),
    new Assumption('each call of a cache store is heeded', ['Cache/PogodStore', 'Cache/LocksStore'], [
        Fact::methods(Cache\DatabaseStore::class),
    ]),
];
