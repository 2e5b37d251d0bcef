package admin

// Search is a part of Service.
type Search interface{}

func (s *Server) searchRoutes() []route { return nil }
