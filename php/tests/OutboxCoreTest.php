<?php

declare(strict_types=1);

namespace Pogod\Tests;

use Closure;
use PDO;
use PDOException;
use PHPUnit\Framework\Attributes\DataProviderExternal;
use PHPUnit\Framework\TestCase;
use Pogod\Answers\Answer;
use Pogod\Client;
use Pogod\Outbox\DirectSender;
use Pogod\Outbox\NodeAway;
use Pogod\Outbox\Outbox;
use Pogod\Outbox\OutboxCalls;
use Pogod\Outbox\Receipts;
use Pogod\Outbox\Row;
use Pogod\Outbox\RowKeys;
use Pogod\Outbox\RowPass;
use Pogod\Outbox\RowSet;
use Pogod\Outbox\Summary;
use Pogod\Outbox\Sweeper;
use Pogod\Outbox\ThrottledErrorLog;
use Pogod\Pushes\Dropped;
use Pogod\Pushes\Push;
use Pogod\Tests\Outbox\PdoDatabase;
use Pogod\Tests\Outbox\SharedNode;
use Throwable;

/** The classes of the outbox that Laravel and Symfony share, on a real node and real databases. */
final class OutboxCoreTest extends TestCase
{
    use SharedNode;

    private PdoDatabase $db;
    private Outbox $outbox;
    private string $dsn;

    /** @var list<string> */
    private array $logged = [];

    #[DataProviderExternal(DatabaseServer::class, 'kinds')]
    public function testOnlyWhatTheDatabaseHasCommittedIsPushed(string $kind): void
    {
        $this->open($kind);
        $text = "é😀\0\"\\'?\u{2028}";
        $long = str_repeat('ü', 100_000);

        $this->db->pdo->beginTransaction();
        $this->push('rolled back');
        $this->db->pdo->rollBack(); // and nobody tells the outbox

        $this->db->pdo->beginTransaction();
        $this->push($text);
        $this->db->pdo->exec('savepoint s');
        $this->push('in a savepoint');
        $this->db->pdo->exec('rollback to savepoint s');
        $this->push($long);
        $this->assertSame([], $this->payloads());
        $this->commit();

        $this->assertSame([$text, $long], $this->payloads());
        $this->assertSame([0, []], [$this->outbox->table->summary()->waiting, $this->logged]);
    }

    public function testPostgresqlCommitsNothingAfterAnError(): void
    {
        $this->open('pgsql');
        $this->db->pdo->beginTransaction();
        $this->push('no order');
        try {
            $this->db->pdo->exec('select 1 / 0');
        } catch (PDOException) {
        }
        $this->commit();

        $this->assertSame([], $this->payloads());
    }

    public function testASweeperReadsOnlyWhatIsCommittedWhateverItsConnectionWould(): void
    {
        $this->open('mysql');
        $this->leaveBehind('committed');
        $other = $this->connect();
        $other->pdo->setAttribute(PDO::ATTR_EMULATE_PREPARES, false);
        $other->pdo->exec('set session transaction isolation level read uncommitted');
        $other->pdo->exec('set innodb_lock_wait_timeout = 1');

        $this->db->pdo->beginTransaction();
        $this->leaveBehind('rolled back');
        $this->outboxOf($other)->sweeper->sweep();
        $this->db->pdo->rollBack();

        $this->assertSame(['committed'], $this->payloads());
    }

    #[DataProviderExternal(DatabaseServer::class, 'kinds')]
    public function testManyRowsKeepTheirOrder(string $kind): void
    {
        $this->open($kind);
        $payloads = array_map(strval(...), range(1, 2100));

        $this->db->pdo->beginTransaction();
        $this->outbox->write(array_map(fn (string $payload) => new Push($this->queue, $payload), $payloads));
        $this->commit();

        $this->assertSame($payloads, $this->payloads());
    }

    #[DataProviderExternal(DatabaseServer::class, 'servers')]
    public function testAnOpenTransactionHoldsUpNobodyAndIsNotSkipped(string $kind): void
    {
        $this->open($kind);
        $other = $this->connect();
        $other->pdo->exec($kind === 'mysql' ? 'set innodb_lock_wait_timeout = 1' : "set lock_timeout = '1s'");
        $quick = $this->outboxOf($other);

        $this->db->pdo->beginTransaction();
        $this->push('begun first');
        $other->pdo->beginTransaction();
        $quick->write(array_fill(0, 30, new Push($this->queue, 'quick')));
        $this->outbox->table->insert([(new RowKeys())->next() => new Push($this->queue, 'begun later')]);
        $other->pdo->commit();
        $quick->committed();
        $quick->sweeper->sweepAll();
        $this->db->pdo->commit();
        $quick->sweeper->sweepAll();

        $this->assertSame([...array_fill(0, 30, 'quick'), 'begun first', 'begun later'], $this->payloads());
        $this->assertSame([], $this->logged);
    }

    #[DataProviderExternal(DatabaseServer::class, 'kinds')]
    public function testTwoSweepersAtOncePushNothingTwice(string $kind): void
    {
        $this->open($kind);
        $other = $this->outboxOf($this->connect());
        $this->leaveBehind('a', 'b');

        $this->db->after('SELECT id, CASE', $other->sweeper->sweepAll(...));
        $this->outbox->sweeper->sweepAll();

        $this->assertSame(['a', 'b'], $this->payloads());
    }

    public function testAPusherThatStallsUntilTheReceiptIsGonePushesNothing(): void
    {
        $this->open();
        $other = $this->outboxOf($this->connect());
        $this->leaveBehind('a');

        $this->db->after('SELECT id, CASE', function () use ($other): void {
            $other->sweeper->sweepAll();
            (new Receipts($other->table, $this->node(), 0))->step();
            $this->assertSame([], $this->node()->receipts(0)['keys']);
        });
        $this->outbox->sweeper->sweepAll();

        $this->assertSame(['a'], $this->payloads());
    }

    public function testALostAnswerPushesNothingTwice(): void
    {
        $this->open();
        $this->leaveBehind('a', 'b');

        try {
            (new RowPass($this->outbox->table, $this->node(losesAnswers: true), RowSet::all()))->run();
            $this->fail('The relay has got its answer.');
        } catch (NodeAway) {
        }
        $this->assertSame([2, 2], [$this->outbox->table->summary()->waiting, count($this->payloads())]);
        $this->outbox->sweeper->sweepAll();

        $this->assertSame([0, ['a', 'b']], [$this->outbox->table->summary()->waiting, $this->payloads()]);
    }

    public function testAReceiptGoesOnlyAfterItsRow(): void
    {
        $this->open();
        $direct = new DirectSender($this->db, $this->node(losesAnswers: true), new ThrottledErrorLog($this->log(...)));

        [$answer] = $direct->send([new Push($this->queue, 'outside a transaction')]);
        $this->assertEquals([Answer::later(), 1], [$answer, $this->outbox->table->summary()->waiting]);

        (new Receipts($this->outbox->table, $this->node(), 0))->step();
        $this->outbox->sweeper->sweepAll();
        $this->assertSame([['outside a transaction'], []], [$this->payloads(), $this->node()->receipts(0)['keys']]);
    }

    public function testAUniqueKeyThatWasTakenIsNotTriedAgain(): void
    {
        $this->open();
        $first = json_decode(pogo_queue_push_with($this->queue, 'first', ['unique_key' => 'k']));
        $direct = new DirectSender($this->db, $this->node(losesAnswers: true), new ThrottledErrorLog($this->log(...)));
        $direct->send([new Push($this->queue, 'second', ['unique_key' => 'k'])]);

        pogo_queue_delete($this->queue, $first->id);
        $this->outbox->sweeper->sweepAll();

        $this->assertSame([], $this->payloads());
    }

    public function testANodeThatIsAwayFailsNoPush(): void
    {
        $this->open();
        self::$node->kill();
        try {
            $this->db->pdo->beginTransaction();
            $answers = [$this->push('within'), $this->push("\xff")];
            $this->commit();
            array_push($answers, $this->push('outside'), $this->push("\xff"));
            (new Client())->together(fn () => $this->push('together'));
            $this->outbox->sweeper->sweep();
        } finally {
            self::$node->start()->connect();
        }

        $this->assertSame([1, 5, 1, 5], array_column($answers, 'code'));
        $this->assertCount(1, $this->logged);
        $this->outbox->sweeper->sweepAll();
        $this->assertSame(['within', 'outside', 'together'], $this->payloads());
    }

    public function testAReplacingPushNeverBecomesARow(): void
    {
        $this->open();
        $options = ['unique_key' => 'k', 'on_duplicate' => 'replace'];
        $push = fn (string $payload): Answer => $this->outbox->push(new Push($this->queue, $payload, $options));
        $within = function () use ($push): Answer {
            $this->db->pdo->beginTransaction();
            $answer = $push('within');
            $this->commit();

            return $answer;
        };

        $answers = [$push('first'), $push('last'), $within()];
        self::$node->kill();
        try {
            array_push($answers, $within(), $push('away'));
        } finally {
            self::$node->start()->connect();
        }

        $this->assertSame([1, 1, 5, 5, 2], array_column($answers, 'code'));
        $this->assertStringContainsString('on_duplicate is not for an outbox', $answers[2]->message);
        $this->assertStringContainsString('on_duplicate is not for an outbox', $answers[3]->message);
        $this->assertSame([0, ['last']], [$this->outbox->table->summary()->waiting, $this->payloads()]);
    }

    public function testANodeThatIsSilentHoldsUpNoTransaction(): void
    {
        $this->open();
        $client = new Client(timeout: 0.05);
        $outbox = new Outbox($this->db, $client, $this->log(...));

        self::$node->whileFrozen(function () use ($client, $outbox): void {
            $isSilent = fn (): bool => !json_decode($client->outbox('look', ['outbox' => 'any']))->ok;
            self::$directory->await('the node is silent', $isSilent);

            $this->db->pdo->beginTransaction();
            $outbox->push(new Push($this->queue, 'within'));
            $this->db->pdo->commit();
            $outbox->committed();
            $outbox->push(new Push($this->queue, 'outside'));
        });
        $this->outbox->sweeper->sweepAll();

        $this->assertSame(['within', 'outside'], $this->payloads());
    }

    public function testWhatCanNeverBePushedIsRefusedAtOnce(): void
    {
        $this->open();
        $pushes = [new Push('small', str_repeat('x', 101)), new Push('a b', 'x'), new Push('q', 'x', ['tags' => 1])];

        $outside = array_map($this->outbox->push(...), $pushes);
        $this->db->pdo->beginTransaction();
        $within = array_map($this->outbox->push(...), $pushes);
        $bulk = $this->outbox->write([new Push($this->queue, 'fine'), ...$pushes]);
        $this->commit();

        $this->assertSame([3, 6, 5], array_column($outside, 'code'));
        $this->assertEquals([...$outside, $outside[0]], [...$within, $bulk]);
        $this->assertSame([0, []], [$this->outbox->table->summary()->waiting, $this->payloads()]);
    }

    #[DataProviderExternal(DatabaseServer::class, 'kinds')]
    public function testRefusedRowsStayAndBlockNoOthers(string $kind): void
    {
        $this->open($kind);
        $this->insert(
            new Push('small', str_repeat('x', 101), ['name' => 'Größe', 'group' => 'g']),
            new Push("$this->queue x", 'no such queue'),
            new Push($this->queue, 'damaged'),
            new Push($this->queue, 'fine'),
            new Push('small', $this->queue, ['group' => 'g']),
        );
        $this->db->pdo->exec("update pogod_outbox set push = '{' where push like '%damaged%'");

        $this->assertFalse($this->outbox->sweeper->sweep());

        $this->assertSame(['fine'], $this->payloads());
        $this->assertContains($this->queue, $this->payloads('small'));
        $reasons = array_column($this->outbox->table->refused(10), 'refusal');
        $this->assertCount(3, $reasons);
        $this->assertStringStartsWith('Gr?e to "small" has 101 bytes: the payload is over', $reasons[0]);
        $this->assertStringContainsString("the queue's name is invalid", $reasons[1]);
        $this->assertSame('a job: the column push cannot be read', $reasons[2]);
        $summary = $this->outbox->table->summary();
        $this->assertSame([3, 3], [$summary->waiting, $summary->refused]);
    }

    #[DataProviderExternal(DatabaseServer::class, 'kinds')]
    public function testAGroupKeepsItsOrderBehindAFullQueue(string $kind): void
    {
        $this->open($kind);
        pogo_queue_clear('narrow'); // it takes ten bytes
        $this->db->pdo->beginTransaction();
        foreach (['11111111', '22222222', '3'] as $payload) {
            $this->outbox->push(new Push('narrow', $payload, ['group' => 'g']));
        }
        $this->outbox->push(new Push('NARROW', $this->queue));
        $this->commit();

        $refused = fn (): int => json_decode(pogo_queue_status('narrow'))->queues[0]->dropped_full;
        $before = $refused();
        $this->outbox->sweeper->sweepAll();
        $this->assertSame([['11111111'], $before + 1], [$this->payloads('narrow'), $refused()]);
        $this->assertContains($this->queue, $this->payloads('NARROW'));

        pogo_queue_clear('narrow');
        $this->outbox->sweeper->sweepAll();
        $this->assertSame(['22222222', '3'], $this->payloads('narrow'));
    }

    public function testADelayCountsFromTheDispatch(): void
    {
        $this->open();
        $this->insert(
            new Push($this->queue, 'due', ['delay' => 60]),
            new Push($this->queue, 'later', ['delay' => 900]),
        );
        $this->db->pdo->exec('update pogod_outbox set created_at = created_at - 600000');

        $this->outbox->sweeper->sweepAll();

        [$later] = json_decode(pogo_queue_list($this->queue, 'delayed'))->jobs;
        $this->assertSame(['due'], $this->payloads());
        $this->assertEqualsWithDelta(300, strtotime($later->due_at) - strtotime($later->pushed_at), 30);
    }

    public function testASweeperLeavesAloneWhatOthersAreAbout(): void
    {
        $this->open();
        $this->insert(new Push($this->queue, 'old'));
        $this->outbox->table->insert([RowKeys::at(microtime(true) + 3600) => new Push($this->queue, 'clock ahead')]);

        $this->db->pdo->beginTransaction();
        $this->outbox->sweeper->sweep();
        $this->assertSame([[], null], [$this->payloads(), $this->outbox->sweeper->sweptAgo()]);
        $this->db->pdo->commit();

        $this->outbox->sweeper->standIn();
        $this->assertSame(['old', 'clock ahead'], $this->payloads());

        // Unless this process has stalled until the lease ran out.
        $isLeased = $this->node()->sweep('another', new Summary(0, 0, 0, ''));
        $this->assertSame($isLeased, $this->node()->look()['sweeper'] === 'another');
    }

    public function testARefusedRowIsTriedAgainAfterTheClockWasSetBack(): void
    {
        $this->open();
        $this->leaveBehind('in a year', 'in a minute');
        [[$far, $near]] = $this->outbox->table->page(RowSet::all());
        $this->outbox->table->refuse($far, 'too large', Row::now() + 365 * 86_400_000);
        $this->outbox->table->refuse($near, 'too large', Row::now() + 60_000);

        $this->outbox->sweeper->sweep();

        $this->assertSame(['in a year'], $this->payloads());
    }

    public function testAWorkerThatStandsInGetsPastRowsThatTakeAllItsTime(): void
    {
        $this->open();
        $this->insert(new Push("$this->queue x", 'no such queue'), new Push($this->queue, 'behind it'));
        $this->db->pdo->exec("update pogod_outbox set refusal = 'no such queue' where push like '%no such%'");
        $slowRead = function () use (&$slowRead): void {
            usleep(500_000);
            $this->db->after('SELECT id, CASE', $slowRead);
        };
        $this->db->after('SELECT id, CASE', $slowRead);

        $this->outbox->sweeper->standIn();
        $this->assertSame([], $this->payloads());

        self::$directory->await('the next row is pushed', function (): bool {
            $this->outbox->sweeper->standIn();

            return $this->payloads() === ['behind it'];
        });
    }

    public function testASweeperThatKeepsFailingLeavesTheOutboxToOthers(): void
    {
        $this->open();
        $this->leaveBehind('a');
        $this->db->pdo->exec('pragma query_only = 1'); // as a primary that has become a replica
        $calls = 0;
        $node = new OutboxCalls(function (string $call, array $arguments) use (&$calls): string {
            $calls++;

            return pogo_outbox($call, $arguments);
        }, $this->db);
        $sweeper = new Sweeper($this->db, $node, new ThrottledErrorLog($this->log(...)));

        $isActive = [];
        while (count($isActive) < 6) {
            $calls = 0;
            $sweeper->sweep();
            $isActive[] = $calls > 0;
        }

        $this->assertSame([true, true, true, true, true, false], $isActive);
    }

    public function testADatabaseIsSweptAlthoughAnotherHasItsName(): void
    {
        $this->open();
        $this->leaveBehind('a');
        $sweeper = new Sweeper($this->db, $this->node(), new ThrottledErrorLog($this->log(...)), betweenSecondLooks: 0);

        foreach ([[], ['a']] as $expected) {
            $this->node()->sweep('of the other database', new Summary(0, 0, 0, ''));
            $sweeper->sweep();
            $this->assertSame($expected, $this->payloads());
        }
        $this->assertStringContainsString('If two databases have that name', $this->logged[0]);
    }

    public function testADuplicateIsToldOfBeforeItsReceiptGoes(): void
    {
        $this->open();
        pogo_queue_push_with($this->queue, 'first', ['unique_key' => 'k']);
        $direct = new DirectSender($this->db, $this->node(losesAnswers: true), new ThrottledErrorLog($this->log(...)));
        $direct->send([new Push($this->queue, 'second', ['unique_key' => 'k'])]);

        Dropped::$listener = fn (Push $push) => $this->logged = [$push->payload];
        (new Receipts($this->outbox->table, $this->node(), 0))->step();
        Dropped::$listener = null;

        $this->assertSame([['second'], 0], [$this->logged, $this->outbox->table->summary()->waiting]);
    }

    private function open(string $kind = 'sqlite'): void
    {
        $server = DatabaseServer::of($kind);
        $this->dsn = $server->dsn($server->create());
        $this->db = $this->connect();
        $this->db->createTable();
        $this->outbox = $this->outboxOf($this->db);
    }

    private function connect(): PdoDatabase
    {
        return new PdoDatabase($this->dsn, "test/$this->queue");
    }

    private function outboxOf(PdoDatabase $db): Outbox
    {
        return new Outbox($db, new Client(), $this->log(...));
    }

    private function log(Throwable $e): void
    {
        $this->logged[] = $e->getMessage();
    }

    private function node(bool $losesAnswers = false): OutboxCalls
    {
        return new OutboxCalls($losesAnswers ? self::losing(pogo_outbox(...)) : pogo_outbox(...), $this->db);
    }

    /** The node makes each push, and its answer is lost on the way. */
    private static function losing(Closure $outbox): Closure
    {
        return function (string $call, array $arguments) use ($outbox): string {
            $answer = $outbox($call, $arguments);

            return $call === 'push' ? '{"ok":false,"code":5,"message":"the outcome is unknown"}' : $answer;
        };
    }

    private function push(string $payload): Answer
    {
        return $this->outbox->push(new Push($this->queue, $payload));
    }

    private function commit(): void
    {
        $this->db->pdo->commit();
        $this->outbox->committed();
    }

    private function leaveBehind(string ...$payloads): void
    {
        $this->insert(...array_map(fn (string $payload) => new Push($this->queue, $payload), $payloads));
    }

    /** As a process has left them a minute ago, while the node was away. */
    private function insert(Push ...$pushes): void
    {
        $keys = array_map(fn (int $i) => RowKeys::at(microtime(true) - 60 + $i), array_keys($pushes));
        $this->outbox->table->insert(array_combine($keys, $pushes));
    }
}
