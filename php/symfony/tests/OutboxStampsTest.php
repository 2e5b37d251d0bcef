<?php

declare(strict_types=1);

namespace Pogod\Symfony\Tests;

use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Symfony\Tests\Support\OutboxTestCase;
use Pogod\Symfony\Tests\Support\Project;

/** Messenger's stamps that meet the outbox, and the warnings about messages that it cannot protect. */
final class OutboxStampsTest extends OutboxTestCase
{
    public function testHandleIsKnownFromTheCommitOn(): void
    {
        $this->assertSame(['unknown', 'ready'], $this->evaluate(<<<'PHP'
            $shop->migrate();
            $stamp = new Pogod\Symfony\Stamp\HandleStamp();
            $state = fn () => $container->get(Pogod\Symfony\Jobs::class)->job($stamp->handle)->state;

            $db->beginTransaction();
            $shop->send('a', $stamp);
            $before = $state();
            $db->commit();

            return [$before, $state()];
            PHP));
    }

    public function testAMessageReplacesOnlyOutsideATransaction(): void
    {
        $error = $this->evaluate(<<<'PHP'
            $shop->migrate();
            $send = fn (string $name) => $shop->send($name, new UniqueKeyStamp('replaced', 'replace'));
            array_map($send, ['first', 'last']);

            return $db->transactional(fn () => $shop->error(fn () => $send('within')));
            PHP);

        $this->assertStringContainsString('on_duplicate is not for an outbox', $error[1]);
        $this->assertSame(['last'], $this->pushed());
    }

    #[TestWith(['pogod://'])]
    #[TestWith(['sqlite:var/locks.db'])]
    public function testTheLockOfADeduplicateStampEndsWithItsRow(string $store): void
    {
        Project::hasSymfony7() || $this->markTestSkipped('This Symfony has no DeduplicateStamp.');
        $this->env['LOCK_DSN'] = $store;

        $log = $this->logOf(<<<'PHP'
            $shop->migrate();
            $stamp = Symfony\Component\Messenger\Stamp\DeduplicateStamp::class;
            $send = fn (string $name) => $shop->send($name, new $stamp($name[0]));

            $shop->error(fn () => $db->transactional(fn () => [$send('a_undone'), throw new Exception()]));
            $db->beginTransaction();
            $send('a');
            $shop->error(fn () => $db->transactional(fn () => [$send('b_undone'), throw new Exception()]));
            array_map($send, ['a_twin', 'b']);
            $db->commit();
            $shop->error(fn () => $db->transactional(fn () => throw new Exception()));
            $send('b_twin');

            $db->executeStatement('pragma foreign_keys = on');
            $db->executeStatement('create table t (n primary key, m references t deferrable initially deferred)');
            $shop->error(fn () => $db->transactional(fn () => [$send('c_'), $db->insert('t', ['n' => 1, 'm' => 2])]));
            $db->close();
            $send('c');

            $db->beginTransaction();
            $send('d_closed');
            $db->close();
            $db->transactional(fn () => $send('d'));

            $shop->error(fn () => $send('e' . str_repeat('x', 2 << 20)));
            $send('e');

            $shop->send('f', new UniqueKeyStamp('taken'));
            $shop->send('g_dropped', new UniqueKeyStamp('taken'), new $stamp('g'));
            $send('g');
            PHP);

        $this->assertSame(['a', 'b', 'c', 'd', 'e', 'f', 'g'], $this->pushed());
        $this->assertSame(1, substr_count($log, 'Use a UniqueKeyStamp'));
    }

    public function testAMessageForAfterTheBusCommitsWithDoctrineTransaction(): void
    {
        $this->assertSame([['plain', 'flushed', 'after'], 1], $this->evaluate(<<<'PHP'
            $shop->migrate();
            $later = new Symfony\Component\Messenger\Stamp\DispatchAfterCurrentBusStamp();
            $fail = fn () => [$shop->send('undone', $later), throw new Exception()];

            $shop->error(fn () => $shop->transactionalBus->dispatch($fail));
            $shop->transactionalBus->dispatch(function () use ($shop, $later, $fail) {
                $shop->entities->persist(new Purchase('flushed'));
                $shop->send('after', $later);
                $shop->error(fn () => $shop->bus->dispatch($fail));
                $shop->send('plain');
            });
            $times = array_column(json_decode(pogo_queue_list('held', 'ready'))->jobs, 'pushed_at', 'pushed_at');

            return [$shop->pushed(), count($times)];
            PHP));
    }

    public function testTheLockOfAMessageForAfterTheBusIsTakenAfterTheCommit(): void
    {
        Project::hasSymfony7() || $this->markTestSkipped('This Symfony has no DeduplicateStamp.');

        $this->assertSame([['locked'], 0], $this->evaluate(<<<'PHP'
            $shop->migrate();
            $later = new Symfony\Component\Messenger\Stamp\DispatchAfterCurrentBusStamp();
            $once = new Symfony\Component\Messenger\Stamp\DeduplicateStamp(uniqid());
            $db->executeStatement('create table seen (n)');
            $db->executeStatement('create trigger t insert on pogod_outbox begin insert into seen values (1); end');

            $shop->transactionalBus->dispatch(fn () => $shop->send('locked', $later, $once));

            return [$shop->pushed(), $db->fetchOne('select count(*) from seen')];
            PHP));
    }

    public function testWhatCannotBeARowIsPushedWithAWarning(): void
    {
        $code = <<<'PHP'
            $shop->migrate();
            $later = new Symfony\Component\Messenger\Stamp\DispatchAfterCurrentBusStamp();
            $bus->dispatch(fn () => $db->transactional(fn () => $shop->send('stamp', $later)));

            $shop->entities->getEventManager()->addEventListener('postFlush', new class ($shop) {
                public function __construct(private $shop) {}
                public function postFlush() { $this->shop->send('listener'); }
            });
            $shop->entities->flush();

            $db->getNativeConnection()->beginTransaction();
            $shop->send('native');
            PHP;

        $this->assertMatchesRegularExpression('/Remove the stamp.*\n.*the ORM.*\n.*not know/', $this->logOf($code));
        $this->assertSame(['stamp', 'listener', 'native'], $this->pushed());
        $this->assertStringNotContainsString('protection', $this->logOf($code));
    }

    public function testAStrictOutboxRefusesWhatCannotBeARow(): void
    {
        $this->env['OUTBOX_STRICT'] = '1';

        $errors = $this->evaluate(<<<'PHP'
            $shop->migrate();
            $later = new Symfony\Component\Messenger\Stamp\DispatchAfterCurrentBusStamp();
            $stamped = fn () => $db->transactional(fn () => $shop->send('stamp', $later));
            $errors = [$shop->error(fn () => $bus->dispatch($stamped))[1]];

            $db->transactional(fn () => $shop->send('row'));
            $shop->send('plain');
            $db->getNativeConnection()->beginTransaction();

            return [...$errors, $shop->error(fn () => $shop->send('native'))[1]];
            PHP);

        $this->assertCount(2, preg_grep('/was not queued: .* cannot protect it/', $errors));
        $this->assertSame(['row', 'plain'], $this->pushed());
    }

    public function testARequestThatLeavesItsTransactionOpen(): void
    {
        $page = <<<'PHP'
            $shop->migrate();
            $request = Symfony\Component\HttpFoundation\Request::create('/');
            $response = $kernel->handle($request);
            $db->beginTransaction();
            $shop->send('undone');
            $kernel->terminate($request, $response);
            PHP;

        $this->assertStringContainsString('The script has left a transaction open', $this->logOf($page));
        $log = $this->logOf($page . '$kernel->handle($request); $shop->send("next");');
        $this->assertStringContainsString('A request has left a transaction open', $log);
        $this->logOf(strtr($page, ['$kernel->terminate(' => '$kernel->handle($request); $shop->send("last"); #']));
        $this->assertSame(['next', 'last'], $this->pushed());
    }

    private function logOf(string $code): string
    {
        $this->evaluate($code, 'SHELL_VERBOSITY=1 pogod php 2>var/said');

        return self::$project->read('var/said');
    }
}
