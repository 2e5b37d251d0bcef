package admin

// Views is a part of Service.
type Views interface{}

func (s *Server) viewRoutes() []route { return nil }
