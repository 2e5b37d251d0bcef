<?php

declare(strict_types=1);

namespace Pogod\Symfony\Tests;

use PHPUnit\Framework\Attributes\DataProviderExternal;
use PHPUnit\Framework\Attributes\Group;
use Pogod\Client;
use Pogod\Symfony\Tests\Support\Databases;
use Pogod\Symfony\Tests\Support\Project;
use Pogod\Symfony\Tests\Support\RemoteWorkers;
use Pogod\Symfony\Tests\Support\TestCase;
use Pogod\Symfony\Transactions\UnsavedNote;
use Pogod\Tests\Transactions\Table;

final class TransactionsTest extends TestCase
{
    #[DataProviderExternal(Table::class, 'settings')]
    #[Group('jobs')]
    public function testTable(string $kind, bool $hasOutbox, bool $isStock): void
    {
        if (!$isStock && RemoteWorkers::areUsed()) {
            $this->markTestSkipped('Every remote worker is a stock one.');
        }
        $this->project = $hasOutbox ? Project::installed('outbox') : Project::installed('outbox', 'no-outbox');
        $table = new Table($this->project, $kind);
        $parameters = json_encode(Databases::parametersOf($table->server, $table->database));
        $this->project->write('.env', $this->project->read('.env') . "DATABASE_DEFAULT='$parameters'\n");
        if ($hasOutbox) {
            $this->project->run('pogod php bin/console pogod:outbox --setup');
        }

        $this->serve($isStock ? 0 : 1);
        $names = var_export(Table::jobs(), true);
        $this->project->evaluate('(new Pogod\Client())->together(fn () => '
            . "array_map(fn (\$name) => \$bus->dispatch(new App\\Crossing(\$name)), $names));");
        if ($isStock) {
            $this->project->start('console messenger:consume async --sleep=0.05');
        }

        $table->judge(followsCommits: $hasOutbox, log: 'var/log/processes.log');
    }

    #[Group('jobs')]
    public function testSuccessorsAndTheStepsOfAFailure(): void
    {
        $this->project = Project::installed('outbox');
        $this->project->run('pogod php bin/console pogod:outbox --setup');
        $this->serve(0);

        $this->project->evaluate('$key = new Pogod\Symfony\Stamp\UniqueKeyStamp("plan");
            $bus->dispatch(new App\Renewal(1), [$key]);');
        $said = $this->console('messenger:consume async --limit=3 --time-limit=60 -v');

        $this->assertSame(
            ['charged 1', 'charged 2', 'mailed', 'refunded ch_1', 'finished {"charge":"ch_1"}', 'charged 3'],
            $this->project->ledger(),
        );
        $this->assertSame(1, substr_count($said, 'dropped App\Renewal to "default" as a duplicate'));
    }

    public function testTheFakeRefusesOnlyATransactionOfTheHandler(): void
    {
        $this->project = Project::installed('outbox');

        $outcomes = $this->project->evaluate('$db = $container->get("shop")->db;
            $steps = $container->get(Pogod\Symfony\Steps::class);
            $db->beginTransaction();
            $isFinished = $steps->fake(fn () => $steps->step("outside", fn () => 1))->isFinished();
            try {
                $steps->fake(fn () => $db->transactional(fn () => $steps->sleep("inside", 1)));
            } catch (LogicException $e) {
                return [$isFinished, $e->getMessage()];
            }');

        $this->assertTrue($outcomes[0]);
        $this->assertStringStartsWith('sleep "inside" is within a transaction on [default]', $outcomes[1]);
    }

    public function testAStrictStepIsKeptOnlyWithItsRows(): void
    {
        $this->project = Project::installed('outbox');
        $env = ['DATABASE_PLAIN' => json_encode(Databases::create('sqlite') + ['auto_commit' => false])];
        $env['STEPS_STRICT'] = '1';

        [$outcomes, $rows] = $this->project->evaluate(<<<'PHP'
            $shop = $container->get('shop');
            $shop->migrate();
            [$steps, $orm, $manual] = [$shop->steps, $shop->entities, $shop->plain];
            $shop->db->insert('Purchase', ['name' => 'old', 'state' => 'new']);
            $shop->db->insert('Purchase', ['name' => 'part', 'state' => 'new', 'whole_id' => 'old']);
            $shop->db->insert('Purchase', ['name' => 'single', 'state' => 'new']);
            $manual->executeStatement('create table t (n)');
            $manual->commit();
            $orm->getEventManager()->addEventListener('postLoad', new class {
                public function postLoad($event) { $event->getObject()->state = 'decrypted'; }
            });
            $old = fn () => $orm->find(App\Entity\Purchase::class, 'old');
            $single = fn () => $orm->find(App\Entity\Purchase::class, 'single');
            $early = fn () => current($orm->getUnitOfWork()->getScheduledEntityInsertions());
            $joined = $orm->createQuery('select p, w from App\Entity\Purchase p join p.whole w');
            $insert = $manual->prepare('/* one */ insert into t values (1)');

            $outcomes = array_map(function (Closure $work) use ($shop, $steps, $orm) {
                $orm->clear();
                $orm->persist(new App\Entity\Purchase(uniqid('before the step')));

                return $shop->error(fn () => $steps->fake(fn () => $steps->step('s', $work)))[1] ?? '';
            }, [
                'persist' => fn () => $orm->persist(new App\Entity\Purchase('new')),
                'remove' => fn () => $orm->remove($old()),
                'change' => fn () => $old()->state = 'paid',
                'change a proxy' => fn () => $orm->getReference(App\Entity\Purchase::class, 'old')->state = 'paid',
                'change after a flush' => fn () => [$old(), $orm->flush(), $old()->state = 'paid'],
                'change what is persisted' => fn () => $early()->state = 'paid',
                'link' => fn () => $single()->whole = $old(),
                'cascade' => fn () => $old()->parts->add(new App\Entity\Purchase('cascaded')),
                'orphans' => fn () => $old()->parts->clear(),
                'replace' => fn () => $old()->parts = new Doctrine\Common\Collections\ArrayCollection(),
                'load' => fn () => count($old()->parts),
                'iterate' => fn () => count([...$joined->toIterable()]),
                'inverse side' => fn () => $old()->parts->add($single()),
                'not updatable' => fn () => $old()->origin = 'shop',
                'flush' => fn () => [$old()->state = 'paid', $orm->flush()],
                'refresh' => fn () => [$old()->state = 'wrong', $orm->refresh($old())],
                'write' => fn () => $manual->executeStatement('with a as (select 1) insert into t select * from a'),
                'write in a savepoint' => fn () => $manual->transactional(fn () => $manual->insert('t', ['n' => 1])),
                'commit' => fn () => [$insert->executeStatement(), $manual->commit()],
                'write again' => $insert->executeStatement(...),
                'match nothing' => fn () => $manual->executeStatement('delete from t where n = ?', [7]),
                'undo' => fn () => $shop->error(fn () => $manual->transactional(fn () => $insert->executeStatement()
                    && throw new Exception())),
                'read' => fn () => $manual->fetchOne('select replace(n, 1, 2) from t'),
            ]);

            return [$outcomes, $manual->fetchOne('select count(*) from t')];
            PHP, $env);

        $with = fn (string $pattern): array => array_keys(preg_grep($pattern, $outcomes));
        $kept = ['load', 'iterate', 'inverse side', 'not updatable', 'flush', 'refresh'];
        array_push($kept, 'commit', 'match nothing', 'undo', 'read');
        $this->assertSame($kept, $with('/^$/'), json_encode($outcomes));
        $this->assertSame([['write', 'write in a savepoint', 'write again'], 1], [$with('/not committed/'), $rows]);
        $this->assertCount(10, $with('/not flushed its change of App.Entity.Purchase/'));
    }

    public function testNoLaterFlushWritesWhatAFailedTryHasChanged(): void
    {
        $this->project = Project::installed('outbox');
        $env = ['DATABASE_PLAIN' => json_encode(Databases::create('sqlite') + ['auto_commit' => false])];

        $rows = $this->project->evaluate(<<<'PHP'
            $shop = $container->get('shop');
            $shop->migrate();
            [$steps, $orm, $manual] = [$shop->steps, $shop->entities, $shop->plain];
            $manual->executeStatement('create table t (n)');
            $manual->commit();
            $old = fn () => $orm->find(App\Entity\Purchase::class, 'old');
            $single = fn () => $orm->find(App\Entity\Purchase::class, 'single');
            $early = fn () => $orm->find(App\Entity\Purchase::class, 'early');

            return array_map(function (Closure $work) use ($shop, $steps, $orm, $manual, $single) {
                $orm->clear();
                $shop->db->executeStatement("delete from Purchase");
                $shop->db->executeStatement("insert into Purchase (name, state, whole_id)
                    values ('old', 'new', null), ('part', 'new', 'old'), ('single', 'new', null)");

                $steps->fake(function () use ($shop, $steps, $orm, $manual, $single, $work) {
                    $orm->persist(new App\Entity\Purchase('early'));
                    $held = $single();
                    $held->state = 'before';
                    $shop->error(fn () => $steps->tryStep('s', fn () => [$work(), throw new Exception()], tries: 1));
                    $held->state .= ' and after';
                    $orm->flush();
                    $manual->commit();
                });
                $rows = $shop->db->fetchAllNumeric('select name, state, whole_id from Purchase order by name');

                return json_encode([$rows, $manual->fetchOne('select count(*) from t')]);
            }, [
                'nothing' => fn () => null,
                'persist' => fn () => $orm->persist(new App\Entity\Purchase('new')),
                'remove' => fn () => $orm->remove($old()),
                'change' => fn () => [$old()->state = 'paid', $single()->state = 'paid', $early()->state = 'paid'],
                'change a proxy' => fn () => $orm->getReference(App\Entity\Purchase::class, 'old')->state = 'paid',
                'link' => fn () => $single()->whole = $old(),
                'unlink' => fn () => $old()->parts->first()->whole = null,
                'cascade' => fn () => $old()->parts->add(new App\Entity\Purchase('cascaded')),
                'orphan' => fn () => $old()->parts->remove(0),
                'orphans' => fn () => $old()->parts->clear(),
                'replace' => fn () => $old()->parts = new Doctrine\Common\Collections\ArrayCollection(),
                'write' => fn () => $manual->insert('t', ['n' => 1]),
            ]);
            PHP, $env);

        $this->assertStringContainsString('["part","new","old"],["single","before and after",null]', $rows['nothing']);
        $this->assertSame(array_fill_keys(array_keys($rows), $rows['nothing']), $rows);
    }

    public function testAFailedTryLeavesWhatTheHandlerHasChangedBeforeIt(): void
    {
        $this->project = Project::installed('outbox');
        $env = ['DATABASE_PLAIN' => json_encode(Databases::create('sqlite') + ['auto_commit' => false])];

        $rows = $this->project->evaluate(<<<'PHP'
            $shop = $container->get('shop');
            $shop->migrate();
            [$steps, $orm, $manual] = [$shop->steps, $shop->entities, $shop->plain];
            $manual->executeStatement('create table t (n int)');
            $find = fn ($name) => $orm->find(App\Entity\Purchase::class, $name);
            $new = fn ($name) => new App\Entity\Purchase($name);

            return array_map(function (Closure $work) use ($shop, $steps, $orm, $manual, $find, $new) {
                $orm->clear();
                $shop->db->executeStatement('delete from Purchase');
                $shop->db->executeStatement("insert into Purchase (name, state) values ('old', ''), ('single', '')");
                $manual->executeStatement('delete from t');
                $manual->commit();

                $steps->fake(function () use ($shop, $steps, $orm, $manual, $find, $new, $work) {
                    $find('single')->whole = $find('old');
                    $find('single')->parts->add($new('fee'));
                    $orm->persist($new('early'));
                    $manual->insert('t', ['n' => 1]);
                    $shop->error(fn () => $steps->tryStep('s', fn () => [$work(), throw new Exception()], tries: 1));
                    $orm->flush();
                    $manual->commit();
                });
                $rows = $shop->db->fetchAllNumeric('select name, whole_id from Purchase order by name');

                return json_encode([$rows, $manual->fetchOne('select count(*) from t where n = 1')]);
            }, [
                'nothing' => fn () => null,
                'add' => fn () => $find('single')->parts->add($new('x')),
                'load and clear' => fn () => [count($find('single')->parts), $find('single')->parts->clear()],
                'unlink' => fn () => $find('single')->whole = null,
                'add to a new one' => fn () => $find('early')->parts->add($new('x')),
                'link two new ones' => fn () => $orm->persist($find('early')->whole = $new('x')),
                'write' => fn () => $manual->insert('t', ['n' => 2]),
                'change what a cascade persists' => fn () => $find('single')->parts->unwrap()[0]->whole = $find('old'),
                'remove a new one' => fn () => $orm->remove($find('early')),
                'veto' => function () use ($orm, $find) {
                    $orm->getEventManager()->addEventListener('onFlush', new class {
                        public function onFlush($event) {
                            $event->getObjectManager()->getEventManager()->removeEventListener('onFlush', $this);
                            throw new Exception();
                        }
                    });
                    $find('old')->whole = $find('single');
                    $orm->flush();
                },
            ]);
            PHP, $env);

        $expected = '[[["early",null],["fee",null],["old",null],["single","old"]],1]';
        $this->assertSame(array_fill_keys(array_keys($rows), $expected), $rows);
    }

    public function testAFailedTryKeepsAFlushAfterWhichAListenerHasThrown(): void
    {
        $this->project = Project::installed('outbox');

        $rows = $this->project->evaluate(<<<'PHP'
            $shop = $container->get('shop');
            $shop->migrate();
            [$steps, $orm] = [$shop->steps, $shop->entities];
            $shop->db->executeStatement("insert into Purchase (name, state) values ('old', 'new')");
            $orm->getEventManager()->addEventListener('postFlush', new class {
                public function postFlush($event) {
                    $event->getObjectManager()->getEventManager()->removeEventListener('postFlush', $this);
                    $event->getObjectManager()->persist(new App\Entity\Purchase('unflushed'));
                    throw new Exception();
                }
            });

            $steps->fake(function () use ($shop, $steps, $orm) {
                $old = $orm->find(App\Entity\Purchase::class, 'old');
                $shop->error(fn () => $steps->tryStep('s', fn () => [$old->state = 'paid', $orm->flush()], tries: 1));
                $old->state = 'new';
                $orm->flush();
            });

            return $shop->db->fetchAllNumeric('select name, state from Purchase');
            PHP);

        $this->assertSame([['old', 'new']], $rows);
    }

    public function testAFailedTryRollsBackNoEarlierChangeThatItHasFlushed(): void
    {
        $this->project = Project::installed('outbox');
        $env = ['DATABASE_DEFAULT' => json_encode(Databases::create('sqlite') + ['auto_commit' => false])];
        $rows = $this->project->evaluate(<<<'PHP'
            $shop = $container->get('shop');
            $shop->migrate();
            [$steps, $orm] = [$shop->steps, $shop->entities];
            $shop->db->commit();
            $steps->fake(function () use ($shop, $steps, $orm) {
                $orm->persist(new App\Entity\Purchase('early'));
                $shop->error(fn () => $steps->tryStep('s', fn () => [$orm->flush(), throw new Exception()], 1));
                $orm->persist($late = new App\Entity\Purchase('draft'));
                $orm->flush();
                $shop->db->commit();

                $late->name = 'late';
                $shop->error(fn () => $steps->tryStep('t', fn () => [$orm->flush(), throw new Exception()], 1));
                $shop->db->commit();

                $own = fn () => [$late->name = 'of the try', $orm->flush(), throw new Exception()];
                $shop->error(fn () => $steps->tryStep('u', $own, 1));
                $shop->db->commit();

                $steps->tryStep('clear', $orm->clear(...), 1);
            });
            return $shop->db->fetchFirstColumn('select name from Purchase order by 1');
            PHP, $env);
        $this->assertSame(['early', 'late'], $rows);
    }

    public function testAFailedTryKeepsEarlierChangesWhoseFirstUpdatesNoRow(): void
    {
        $this->project = Project::installed('outbox');
        $this->project->write('src/Entity/Post.php', <<<'PHP'
            <?php
            namespace App\Entity;
            use Doctrine\ORM\Mapping as ORM;
            #[ORM\Entity] class Post {
                #[ORM\ManyToMany(targetEntity: Purchase::class)]
                #[ORM\JoinTable(name: 'links'), ORM\JoinColumn(name: 'post', referencedColumnName: 'name')]
                #[ORM\InverseJoinColumn(name: 'purchase', referencedColumnName: 'name')]
                public $tags;
                public function __construct(#[ORM\Id, ORM\Column(length: 255)] public string $name) {
                    $this->tags = new \Doctrine\Common\Collections\ArrayCollection();
                }
            }
            PHP);
        $env = ['DATABASE_DEFAULT' => json_encode(Databases::create('sqlite') + ['auto_commit' => false])];
        $rows = $this->project->evaluate(<<<'PHP'
            $shop = $container->get('shop');
            $shop->migrate();
            [$steps, $orm] = [$shop->steps, $shop->entities];
            $shop->db->executeStatement("insert into Purchase (name, state) values ('tag', 'new')");
            $shop->db->executeStatement("insert into Post (name) values ('post')");
            $shop->db->commit();
            $steps->fake(function () use ($shop, $steps, $orm) {
                $post = $orm->find(App\Entity\Post::class, 'post');
                $tag = $orm->find(App\Entity\Purchase::class, 'tag');
                $post->tags->add($tag); // two changes before the try
                $tag->state = 'paid';
                $shop->error(fn () => $steps->tryStep('s', fn () => [$orm->flush(), throw new Exception()], 1));
                $orm->flush();
                $shop->db->commit();
            });
            return array_map($shop->db->fetchOne(...), ['select count(*) from links', 'select state from Purchase']);
            PHP, $env);
        $this->assertSame([1, 'paid'], $rows);
    }

    public function testAFailedTrySavesNoOrphan(): void
    {
        $this->project = Project::installed('outbox');

        $names = $this->project->evaluate(<<<'PHP'
            $shop = $container->get('shop');
            $shop->migrate();
            [$steps, $orm] = [$shop->steps, $shop->entities];
            $shop->db->executeStatement("insert into Purchase (name, state, whole_id)
                values ('old', '', null), ('part', '', 'old')");

            $steps->fake(function () use ($shop, $steps, $orm) {
                $parts = $orm->find(App\Entity\Purchase::class, 'old')->parts;
                $part = $parts->remove(0);
                $shop->error(fn () => $steps->tryStep('s', fn () => [$parts->add($part), throw new Exception()], 1));
                $orm->flush();
            });

            return $shop->db->fetchFirstColumn('select name from Purchase');
            PHP);

        $this->assertSame(['old'], $names);
    }

    public function testATryKeepsFewOfTheEntitiesThatItHasDetached(): void
    {
        $this->project = Project::installed('outbox');

        $alive = $this->project->evaluate(<<<'PHP'
            $shop = $container->get('shop');
            $shop->migrate();
            $shop->db->executeStatement("insert into Purchase (name, state) values ('old', '')");
            $alive = new WeakMap();
            $export = function () use ($shop, $alive, &$count) {
                for ($n = 0; $n < 1000; $n++) {
                    $alive[$entity = $shop->entities->find(App\Entity\Purchase::class, 'old')] = true;
                    $shop->entities->detach($entity);
                }
                gc_collect_cycles();
                $count = count($alive);
            };
            $shop->steps->fake(fn () => $shop->steps->tryStep('s', $export));

            return $count;
            PHP);

        $this->assertContains($alive, range(1, 200));
    }

    public function testAHandlerMayFlushAndCommitAfterItsStep(): void
    {
        $this->project = Project::installed('outbox');
        $env = ['DATABASE_PLAIN' => json_encode(Databases::create('sqlite') + ['auto_commit' => false])];

        $outcome = $this->project->evaluate(<<<'PHP'
            $shop = $container->get('shop');
            $shop->migrate();
            $shop->plain->executeStatement('create table t (n)');
            $shop->plain->commit();

            $fake = $shop->steps->fake(function () use ($shop) {
                $shop->steps->step('charge', fn () => $shop->entities->persist(new App\Entity\Purchase('paid')));
                $shop->entities->flush();
                $shop->steps->step('count', fn () => $shop->plain->insert('t', ['n' => 7]));
                $shop->plain->commit();
            });

            $rows = [$shop->db->fetchOne('select name from Purchase'), $shop->plain->fetchOne('select n from t')];

            return [...array_keys($fake->results()), ...$rows];
            PHP, $env);

        $this->assertEquals(['charge', 'count', 'paid', 7], $outcome);
    }

    public function testAMessageFailsIfAChangeOfAFinishedStepIsLost(): void
    {
        $this->project = Project::installed('outbox');
        $env = ['DATABASE_PLAIN' => json_encode(Databases::create('sqlite') + ['auto_commit' => false])];

        $outcomes = $this->project->evaluate(<<<'PHP'
            $shop = $container->get('shop');
            $shop->migrate();
            [$steps, $orm, $manual] = [$shop->steps, $shop->entities, $shop->plain];
            $manual->executeStatement('create table t (n)');
            $manual->commit();
            $persist = fn () => $steps->step('s', fn () => $orm->persist(new App\Entity\Purchase(uniqid())));
            $write = fn () => $steps->step('s', fn () => $manual->insert('t', ['n' => 7]));

            return array_map(function (Closure $handle) use ($shop, $steps, $orm, $manual) {
                $orm->clear();
                $manual->rollBack();
                $error = $shop->error(fn () => $steps->fake($handle, $GLOBALS['fake'] = new Pogod\Steps\Fake()));

                return [array_keys($GLOBALS['fake']->results())[0], $error[1] ?? ''];
            }, [
                'end' => $persist,
                'sleep' => fn () => [$persist(), $steps->sleep('a', 1), $orm->flush()],
                'wait' => fn () => [$persist(), $steps->waitFor('a'), $orm->flush()],
                'exception' => fn () => [$persist(), throw new Exception()],
                'clear' => fn () => [$persist(), $orm->clear(), $orm->flush()],
                'no commit' => $write,
                'rollback' => fn () => [$write(), $manual->rollBack(), $manual->commit()],
                'close' => fn () => [$write(), $manual->close(), $manual->fetchOne('select 1'), $manual->commit()],
                'flush' => fn () => [$persist(), $orm->flush(), $orm->clear(), $steps->sleep('a', 1)],
                'later step' => fn () => [$persist(), $steps->step('t', $orm->flush(...))],
                'commit' => fn () => [$write(), $steps->step('t', fn () => 1), $manual->commit(), $manual->rollBack()],
            ]);
            PHP, $env);

        $this->assertSame(['s'], array_unique(array_column($outcomes, 0)), 'Each step is kept.');
        $errors = array_map(fn (array $outcome): string => $outcome[1], $outcomes);
        $with = fn (string $pattern): array => array_keys(preg_grep($pattern, $errors));
        $this->assertSame(['end', 'sleep', 'wait', 'exception', 'clear'], $with('/^step "s" has not flushed.*lost/'));
        $this->assertSame(['no commit', 'rollback', 'close'], $with('/^step "s" has not committed.*lost/'));
        $this->assertSame(['flush', 'later step', 'commit'], $with('/^$/'), json_encode($errors));
    }

    #[Group('jobs')]
    public function testAMessageFailsIfACrashHasLostAChangeOfAFinishedStep(): void
    {
        $this->project = Project::installed('outbox');
        $this->project->evaluate('$container->get("shop")->migrate();');
        $this->serve();
        $this->project->evaluate('array_map(fn ($way) => $bus->dispatch(new App\Checkout($way)), ["saved", "lost"]);');

        $this->project->await('both have ended', fn () => count($this->project->ledger('begin')) >= 3
            && count([...$this->jobs('failed'), ...$this->jobs('completed')]) === 2);
        $this->assertSame(['done saved'], $this->project->ledger('done'));
        $this->assertStringContainsString('"buy" has not flushed', $this->jobs('failed')[0]['reason']);
    }

    /** A note that stays would fail a message whose changes are saved. */
    public function testTheNoteOfUnsavedChangesSitsOutAnOutage(): void
    {
        $this->serve();
        $note = new UnsavedNote((new Client())->node(), '1-1', attempts: 2);
        $note->write(['buy' => 'has not flushed']);
        $this->server->kill();

        $wasAsync = pcntl_async_signals(true);
        pcntl_signal(SIGALRM, fn () => $this->server->start());
        pcntl_alarm(1);
        try {
            $note->write([]);
        } finally {
            pcntl_alarm(0);
            pcntl_signal(SIGALRM, SIG_DFL);
            pcntl_async_signals($wasAsync);
        }

        $this->assertSame([], $note->read());
    }

    /** As when the answer to a deletion is lost, and the call is repeated. */
    public function testANoteThatIsGoneCountsAsDeleted(): void
    {
        $this->serve();
        $node = (new Client())->node();
        $note = new UnsavedNote($node, '1-1', attempts: 1);
        $note->write(['buy' => 'has not flushed']);
        $this->assertTrue($node->kvDelete('pogod:unsaved:1-1', null)->isAccepted());

        $log = tmpfile();
        $usual = ini_set('error_log', stream_get_meta_data($log)['uri']);
        try {
            $note->write([]);
        } finally {
            ini_set('error_log', (string) $usual);
        }

        $this->assertSame('', stream_get_contents($log));
    }
}
