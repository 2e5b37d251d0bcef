<?php

declare(strict_types=1);

namespace App;

use Doctrine\DBAL\Connection;
use Doctrine\ORM\EntityManager;
use Doctrine\ORM\Event\PostPersistEventArgs;
use Doctrine\ORM\Tools\SchemaTool;
use Pogod\Client;
use Pogod\Symfony\Steps;
use RuntimeException;
use Symfony\Component\DependencyInjection\Attribute\AutoconfigureTag;
use Symfony\Component\DependencyInjection\Attribute\Autowire;
use Symfony\Component\Mailer\MailerInterface;
use Symfony\Component\Messenger\Attribute\AsMessageHandler;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Exception\UnrecoverableMessageHandlingException;
use Symfony\Component\Messenger\MessageBusInterface;
use Symfony\Component\Messenger\Stamp\DispatchAfterCurrentBusStamp;
use Symfony\Component\Messenger\Stamp\StampInterface;
use Symfony\Component\Notifier\TexterInterface;
use Throwable;

/** The application's services, and what the tests of the outbox do with them. */
#[AutoconfigureTag('doctrine.event_listener', ['event' => 'postPersist'])]
final class Shop
{
    public function __construct(
        #[Autowire(service: 'doctrine.dbal.default_connection')] public Connection $db,
        #[Autowire(service: 'doctrine.dbal.second_connection')] public Connection $second,
        #[Autowire(service: 'doctrine.dbal.plain_connection')] public Connection $plain,
        #[Autowire(service: 'doctrine.orm.default_entity_manager')] public EntityManager $entities,
        #[Autowire(service: 'transactional.bus')] public MessageBusInterface $transactionalBus,
        public MessageBusInterface $bus,
        public Client $pogod,
        public MailerInterface $mailer,
        public TexterInterface $texter,
        public Steps $steps,
    ) {
    }

    /** @return list<string> what a migration would have */
    public function diff(): array
    {
        $entities = $this->entities->getMetadataFactory()->getAllMetadata();

        return (new SchemaTool($this->entities))->getUpdateSchemaSql($entities);
    }

    public function migrate(): void
    {
        array_map($this->db->executeStatement(...), $this->diff());
    }

    public function send(string $name, StampInterface ...$stamps): Envelope
    {
        return $this->bus->dispatch(new Parcel($name), $stamps);
    }

    /** @return list<string> the parcels that the node has */
    public function pushed(): array
    {
        $jobs = json_decode($this->pogod->list('held', 'ready', 1000), true)['jobs'];

        return preg_filter('/.*name\W+s:\d+\W+(\w+).*/su', '$1', array_column($jobs, 'payload'));
    }

    public function rows(): int
    {
        return (int) $this->db->fetchOne('SELECT COUNT(*) FROM pogod_outbox');
    }

    /** @return array{string, string}|null the class and the message of what the work throws */
    public function error(callable $work): ?array
    {
        try {
            $work();
        } catch (Throwable $e) {
            return [$e::class, $e->getMessage()];
        }

        return null;
    }

    public function postPersist(PostPersistEventArgs $event): void
    {
        $name = $event->getObject()->name;
        $this->send($name);
        $name === 'bad' && throw new RuntimeException('the flush fails');
    }

    /** Handles a closure as a synchronous message. */
    #[AsMessageHandler]
    public function call(\Closure $work): void
    {
        $work();
    }

    #[AsMessageHandler]
    public function checkOut(Checkout $checkout): void
    {
        match ($checkout->way) {
            'commit' => $this->send('commit'),
            'after' => $this->send('after', new DispatchAfterCurrentBusStamp()),
            'rollback' => $this->sendAndFail(),
            'step' => $this->sendInStep(),
            'around' => $this->rollBackAroundStep(),
            'saved', 'lost' => $this->buyAndCrash($checkout->way),
            'hang' => $this->pogod->together($this->sendAndHang(...)),
        };
    }

    private function sendAndFail(): never
    {
        $this->send('rollback');

        throw new UnrecoverableMessageHandlingException('no stock');
    }

    private function sendInStep(): void
    {
        $this->steps->step('send', function (): void {
            $this->send('by_step');
            $this->db->transactional(fn () => $this->send('by_outbox'));
        });
    }

    private function rollBackAroundStep(): void
    {
        $this->db->beginTransaction();
        try {
            $this->steps->step('send', fn () => $this->send('by_step') && null);
        } catch (\LogicException) {
            $this->db->rollBack();
            $this->send('end');
        }
    }

    private function buyAndCrash(string $way): void
    {
        try {
            $this->steps->step('buy', fn () => $this->entities->persist(new Entity\Purchase($way)));
        } catch (RuntimeException) {
            $this->steps->step('borrow', fn () => Ledger::note("done instead of $way"));
        }
        if ($way === 'saved') {
            $this->entities->flush();
        }
        Ledger::act($way, ['crash', 'ok']);
        $this->entities->flush();
    }

    private function sendAndHang(): void
    {
        $this->send('hang');
        Ledger::act('hang', ['hang']);
    }
}
