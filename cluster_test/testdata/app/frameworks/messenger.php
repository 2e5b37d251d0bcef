<?php
// Symfony's messenger:consume in debug mode, on the queue that has the name of its worker. The transport
// takes a delivery in the closure, settles it later, and has no way to pass a false on to Symfony's loop.
use Symfony\Component\{Console, ErrorHandler, EventDispatcher, Messenger};
use Symfony\Component\Messenger\{Envelope, EventListener};

foreach (['Console', 'ErrorHandler', 'EventDispatcher', 'Messenger'] as $component) {
    require_once "Symfony/Component/$component/autoload.php";
}
ErrorHandler\ErrorHandler::register()->throwAt(E_WARNING | E_NOTICE);

final class Receiver implements Messenger\Transport\Receiver\ReceiverInterface
{
    public function get(): iterable
    {
        $got = new ArrayObject();
        frankenphp_handle_request(fn (string $json) => $got->append(new Envelope(json_decode($json))));
        return $got;
    }

    public function ack(Envelope $envelope): void
    {
        pogo_queue_ack($envelope->getMessage()->queue, $envelope->getMessage()->id);
    }

    public function reject(Envelope $envelope): void
    {
        pogo_queue_fail($envelope->getMessage()->queue, $envelope->getMessage()->id);
    }
}

$services = new class (['pogo' => fn () => new Receiver()]) implements Psr\Container\ContainerInterface {
    use Symfony\Contracts\Service\ServiceLocatorTrait;
};
$handlers = new Messenger\Handler\HandlersLocator(['*' => [fn (object $job) => print "handled $job->payload\n"]]);
$bus = new Messenger\MessageBus([new Messenger\Middleware\HandleMessageMiddleware($handlers)]);

$events = new EventDispatcher\EventDispatcher();
$consume = new Messenger\Command\ConsumeMessagesCommand(
    new Messenger\RoutableMessageBus($services, $bus), $services, $events,
);
if (!$consume instanceof Console\Command\SignalableCommandInterface) { // before Symfony 6.3
    $events->addSubscriber(new EventListener\StopWorkerOnSigtermSignalListener());
}

$console = new Console\Application();
$console->setDispatcher($events);
$console->add($consume);
$console->run(new Console\Input\StringInput('messenger:consume pogo --quiet'));
